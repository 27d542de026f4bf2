---
- name: Validate the backup settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ (backup_target_directory | length > 0) != (backup_target_s3 | length > 0) }}"
      message: "backup_target_directory='{{ backup_target_directory }}' and backup_target_s3: set exactly one of them."
    - that: "{{ __backup_stores | map('length') | select('lt', 4) | list == [] }}"
      message: "backup_target_s3, backup_files_s3: a bucket needs endpoint, bucket, access_key and secret_key."
    - that: "{{ backup_target_s3.endpoint | default('https://') is match('https://') }}"
      message: "backup_target_s3.endpoint={{ backup_target_s3.endpoint | default('') }}: use an https URL, because pgBackRest supports only https."
    - that: "{{ backup_passphrase | length >= 16 }}"
      message: "backup_passphrase is shorter than 16 characters: generate it with langflow-ha secrets init."
    - that: "{{ __backup_texts | backup_refusals == [] }}"
      message: "{{ __backup_texts | backup_refusals | join(' ') }}"
  loop_control:
    label: "{{ item.message | truncate(40) }}"

- name: Install pgBackRest, restic and rclone
  ansible.builtin.apt:
    name: "{{ __backup_method.packages }}"
    state: present
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  when: __backup_method.packages is not subset(ansible_facts['packages'] | default({}))

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Check whether the kit's code is installed
  ansible.builtin.stat:
    path: /usr/local/bin/langflow-ha-node
  register: __backup_code
  when: ansible_check_mode

- name: Create the directory for the kit's commands
  ansible.builtin.file:
    path: /usr/local/lib/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the pgBackRest configuration validator
  ansible.builtin.copy:
    src: pgbackrest-check-config
    dest: /usr/local/lib/langflow-ha/pgbackrest-check-config
    owner: root
    group: root
    mode: "0755"
  # In check mode the directory may not be there yet.
  when: not ansible_check_mode or __backup_code.stat.exists

- name: Install the langflow-ha-backup command
  ansible.builtin.template:
    src: langflow-ha-backup.j2
    dest: "{{ __backup_command }}"
    owner: root
    group: root
    mode: "0755"
