---
- name: Install the retention job
  ansible.builtin.import_tasks: install.yml
  when: __retention_enabled

- name: Configure the retention job
  ansible.builtin.import_tasks: configure.yml
  when: __retention_enabled

- name: Schedule the retention job
  ansible.builtin.import_tasks: service.yml
  when: __retention_enabled

- name: Remove the retention job
  ansible.builtin.import_tasks: remove.yml
  when: not __retention_enabled
