---
- name: Look for the file replication
  ansible.builtin.import_tasks: find.yml

- name: Deploy or remove the file replication
  ansible.builtin.include_tasks: "{{ 'deploy.yml' if site_files_enabled else 'remove.yml' }}"
  when: site_files_enabled or __site_files_installed.stat.exists
