---
- name: Install the status page
  ansible.builtin.import_tasks: install.yml

- name: Configure the status page
  ansible.builtin.import_tasks: configure.yml

- name: Run the status page
  ansible.builtin.import_tasks: service.yml
