---
- name: Confirm the operation
  ansible.builtin.import_tasks: prompt.yml
  vars:
    __confirm_given: "{{ lookup('ansible.builtin.vars', confirm_variable) }}"
  when: not ansible_check_mode
