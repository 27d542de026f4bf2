---
- name: Install the backup tools
  ansible.builtin.include_tasks: install.yml
  when: backup_enabled

- name: Configure the backups
  ansible.builtin.include_tasks: configure.yml
  when: backup_enabled

- name: Create the backup repositories
  ansible.builtin.include_tasks: repositories.yml
  when: backup_enabled

- name: Start the backup timers
  ansible.builtin.include_tasks: service.yml
  when: backup_enabled

- name: Remove the backup timers
  ansible.builtin.include_tasks: remove.yml
  when: not backup_enabled
