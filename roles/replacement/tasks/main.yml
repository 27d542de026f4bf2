---
- name: Validate the replacement request
  ansible.builtin.import_tasks: check.yml

- name: Prompt for confirmation of the replacement
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: replacement_yes
    confirm_question: "{{ __replacement_summary }}"
