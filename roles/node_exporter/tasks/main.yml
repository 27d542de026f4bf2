---
- name: Install the node exporter
  ansible.builtin.import_tasks: install.yml

- name: Configure the node exporter
  ansible.builtin.import_tasks: configure.yml

- name: Start the node exporter service
  ansible.builtin.import_tasks: service.yml
