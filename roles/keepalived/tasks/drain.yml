---
# Run before HAProxy or the node stops. The time limit counts from the VIP move.
- name: Wait for the connections from before the VIP move
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", wait]
  register: __keepalived_drain
  changed_when: __keepalived_drain.rc == 0 and (__keepalived_drain.stdout | from_json).reset > 0
  # 2: the command is not installed (it never exits with 2 itself).
  failed_when: __keepalived_drain.rc not in [0, 2]
  when: not ansible_check_mode

- name: Report the connections that were reset at the time limit
  ansible.builtin.debug:
    msg: "Reset {{ (__keepalived_drain.stdout | from_json).reset }} connections that were still open at the time limit."
  when: __keepalived_drain.rc | default(2) == 0 and (__keepalived_drain.stdout | from_json).reset > 0
