---
- name: Wait until Keepalived is active
  ansible.builtin.command:
    argv: [systemctl, is-active, keepalived.service]
  register: __keepalived_active
  changed_when: false
  check_mode: false
  until: __keepalived_active.rc == 0
  retries: 10
  delay: 1
