---
- name: Validate the adoption variables
  ansible.builtin.import_tasks: check.yml

- name: Confirm the adoption
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: adopt_yes
    confirm_question: >-
      {{ adopt_source_directory }} on {{ adopt_source_host }} will take the place of what the site {{ adopt_site }} has now.
      Both stop for some minutes.

- name: Inspect the old instance and the cluster
  ansible.builtin.import_tasks: look.yml
