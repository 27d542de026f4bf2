---
- name: Validate the package update request
  ansible.builtin.import_tasks: check.yml

- name: Query the package state
  ansible.builtin.import_tasks: gather.yml
  vars:
    __update_packages_refresh: true

- name: Plan the package update
  ansible.builtin.import_tasks: plan.yml

- name: Run the pre-checks of the package update
  ansible.builtin.import_tasks: findings.yml

- name: Confirm the package update and group the nodes
  ansible.builtin.include_tasks: "{{ item }}"
  loop: [confirm.yml, group.yml]
  when: __update_packages_turns | length > 0
