---
- name: Install the log shipper
  ansible.builtin.import_tasks: install.yml
  when: log_shipper_enabled

- name: Configure the log shipper
  ansible.builtin.import_tasks: configure.yml
  when: log_shipper_enabled

- name: Start the log shipper service
  ansible.builtin.import_tasks: service.yml
  when: log_shipper_enabled
