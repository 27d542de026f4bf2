---
- name: Compare the old instance's copy with the cluster
  ansible.builtin.command:
    argv: "{{ __adopt_judge }}"
  register: __adopt_judged
  changed_when: false
  check_mode: false

- name: Fail if the old instance cannot be adopted
  ansible.builtin.assert:
    that: __adopt_judgement.refusals | length == 0
    fail_msg: "{{ __adopt_judgement.refusals | join(' ') }}"
    quiet: true
