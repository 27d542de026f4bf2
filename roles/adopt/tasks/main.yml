---
- name: Validate the adoption variables
  ansible.builtin.import_tasks: check.yml

- name: Confirm the adoption
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: adopt_yes
    confirm_question: >-
      The old instance in {{ adopt_source_directory }} on {{ adopt_source_host }} will replace the current data of the site {{ adopt_site }}. Both
      will be down for some minutes.

- name: Inspect the old instance and the cluster
  ansible.builtin.import_tasks: gather.yml
