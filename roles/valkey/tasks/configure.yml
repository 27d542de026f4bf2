---
- name: Write the Valkey settings that need a restart
  service_file:
    src: start.conf.j2
    dest: "{{ __valkey_start_file }}"
    owner: root
    group: "{{ __valkey_user }}"
    mode: "0640"
    validate: "{{ __valkey_validate }}"
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists
  notify: Mark for a restart

- name: Write the Valkey settings that can change at runtime
  ansible.builtin.template:
    src: live.conf.j2
    dest: "{{ __valkey_live_file }}"
    owner: root
    group: "{{ __valkey_user }}"
    mode: "0640"
    validate: "{{ __valkey_validate }}"
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists

- name: Write the password files for the Valkey CLI
  ansible.builtin.copy:
    content: "{{ item.password }}\n"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0600"
  loop: >-
    {{ [{'dest': __valkey_password_file, 'password': valkey_password}]
       + ([{'dest': __valkey_former_file, 'password': valkey_former_password}] if valkey_former_password else []) }}
  loop_control:
    label: "{{ item.dest }}"
  diff: false
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists
