---
# Parameter: confirm_question.
- name: Prompt for confirmation of the version change
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: upgrade_yes
