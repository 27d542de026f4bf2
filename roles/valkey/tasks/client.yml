---
# Users are not replicated, so each member gets its own. Open connections stay logged in.
- name: Write the definition of the restricted Valkey user
  ansible.builtin.template:
    src: users.conf.j2
    dest: "{{ __valkey_users_file }}"
    owner: root
    group: "{{ __valkey_user }}"
    mode: "0640"
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists | default(true)

- name: Set and persist the restricted Valkey user
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} --json"
    stdin: |-
      acl getuser {{ __valkey_client }}
      acl setuser {{ __valkey_client }} {{ __valkey_client_rules }}
      config rewrite
      acl getuser {{ __valkey_client }}
  register: __valkey_client_set
  changed_when: __valkey_client_set.stdout_lines[:1] != __valkey_client_set.stdout_lines[3:]
  failed_when: __valkey_client_set.stdout_lines[1:3] != ['"OK"', '"OK"']
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode
