---
- name: Prompt for confirmation of the package update
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: update_packages_yes
    confirm_question: "{{ __update_packages_summary }}"
