---
- name: Install the firewall
  ansible.builtin.import_tasks: install.yml

- name: Configure the firewall
  ansible.builtin.import_tasks: configure.yml

- name: Apply the firewall
  ansible.builtin.import_tasks: service.yml
