---
- name: Create the directories of the MinIO heal and scrub
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: ["{{ __minio_state_dir }}", /etc/systemd/system/minio.service.d]

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Write the MinIO scrub command and the maintenance units
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    owner: root
    group: root
    mode: "{{ '0755' if item == __minio_scrub_command else '0644' }}"
  loop: "{{ __minio_scrub_paths + (__minio_heal_paths if __minio_heals else []) }}"
  register: __minio_repair_files
  vars:
    __minio_scrub_paths:
      - "{{ __minio_scrub_command }}"
      - /etc/systemd/system/langflow-ha-store-scrub.service
      - /etc/systemd/system/langflow-ha-store-scrub.timer
      - /etc/systemd/system/langflow-ha-store-retain.service
      - /etc/systemd/system/langflow-ha-store-retain.timer
    __minio_heal_paths:
      - /etc/systemd/system/langflow-ha-store-heal.service
      - /etc/systemd/system/langflow-ha-store-heal.timer
      - /etc/systemd/system/minio.service.d/heal.conf

# One scrub reads the drives of all members, so one timer is enough.
- name: Schedule the MinIO scrub on the first member only
  ansible.builtin.systemd_service:
    name: langflow-ha-store-scrub.timer
    state: "{{ 'started' if __minio_scrubs else 'stopped' }}"
    enabled: "{{ __minio_scrubs }}"
    daemon_reload: "{{ __minio_repair_files is changed }}"
  when: not ansible_check_mode or __minio_repair_files is not changed
  vars:
    __minio_scrubs: "{{ minio_scrub_enabled and (minio_members | first).name == minio_node_name }}"

- name: Schedule the renewal of MinIO's retention on the first member only
  ansible.builtin.systemd_service:
    name: langflow-ha-store-retain.timer
    state: "{{ 'started' if __minio_retains else 'stopped' }}"
    enabled: "{{ __minio_retains }}"
  when: not ansible_check_mode or __minio_repair_files is not changed
  vars:
    __minio_retains: "{{ minio_noncurrent_days | int > 0 and (minio_members | first).name == minio_node_name }}"

# From now on, minio.service starts and stops this timer.
- name: Start the timer of the MinIO heal
  ansible.builtin.systemd_service:
    name: langflow-ha-store-heal.timer
    state: started
  when: __minio_heals and (not ansible_check_mode or __minio_repair_files is not changed)
