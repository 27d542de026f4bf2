---
- name: Write the MinIO scrub script and units
  ansible.builtin.template:
    src: "{{ item.path | basename }}.j2"
    dest: "{{ item.path }}"
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop:
    - {path: "{{ __minio_scrub_command }}", mode: "0755"}
    - {path: /etc/systemd/system/langflow-ha-store-scrub.service, mode: "0644"}
    - {path: /etc/systemd/system/langflow-ha-store-scrub.timer, mode: "0644"}
  loop_control:
    label: "{{ item.path }}"
  register: __minio_scrub_files

# One scrub reads the drives of all members, so one timer is enough.
- name: Schedule the MinIO scrub on the first member only
  ansible.builtin.systemd_service:
    name: langflow-ha-store-scrub.timer
    state: "{{ 'started' if __minio_scrubs else 'stopped' }}"
    enabled: "{{ __minio_scrubs }}"
    daemon_reload: "{{ __minio_scrub_files is changed }}"
  when: not ansible_check_mode or __minio_scrub_files is not changed
  vars:
    __minio_scrubs: "{{ minio_scrub_enabled and (minio_members | first).name == minio_node_name }}"
