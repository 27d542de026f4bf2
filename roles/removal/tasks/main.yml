---
- name: Validate the removal request
  ansible.builtin.import_tasks: check.yml

- name: Prompt for confirmation of the removal
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: removal_yes
    confirm_question: "{{ __removal_summary }}"

- name: Group the nodes to remove
  ansible.builtin.import_tasks: group.yml
