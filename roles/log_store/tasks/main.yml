---
- name: Install the log store
  ansible.builtin.include_tasks: install.yml
  when: log_store_enabled

- name: Configure the log store
  ansible.builtin.include_tasks: configure.yml
  when: log_store_enabled

- name: Start the log store services
  ansible.builtin.include_tasks: service.yml
  when: log_store_enabled
