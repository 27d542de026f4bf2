---
- name: Validate the schedule
  ansible.builtin.import_tasks: install.yml

- name: Configure the schedule
  ansible.builtin.import_tasks: configure.yml

- name: Run the schedule
  ansible.builtin.import_tasks: service.yml
