---
# Sets both passwords in the running daemons and in the files that they rewrite, so that no client is refused during the rotation.
- name: Check whether Valkey and Sentinel accept the new password
  ansible.builtin.command:
    cmd: "{{ item.value }} ping"
  loop: "{{ __valkey_here | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  register: __valkey_known
  changed_when: false
  check_mode: false
  # A fresh node has no daemons yet in check mode; otherwise the next task finds out.
  failed_when: false

- name: Add the new Valkey password beside the previous one
  ansible.builtin.command:
    cmd: "{{ __valkey_formerly_here[item.item.key] }} -x acl setuser default"
    stdin: ">{{ valkey_password }}"
    stdin_add_newline: false
  loop: "{{ __valkey_known.results | default([]) | rejectattr('stdout', 'eq', 'PONG') }}"
  loop_control:
    label: "{{ item.item.key }}"
  register: __valkey_accepted
  failed_when: __valkey_accepted.stdout | default('') != 'OK'
  changed_when: true
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode

# Always runs, in case an earlier run was interrupted after the task above.
- name: Persist both passwords in the Valkey server's file
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} -e config rewrite"
  changed_when: false
  when: not ansible_check_mode

- name: Persist both passwords in Sentinel's file
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} -e sentinel flushconfig"
  changed_when: false
  when: not ansible_check_mode
