---
- name: Deploy the site guard
  ansible.builtin.include_tasks: deploy.yml
  when: site_guard_enabled

- name: Remove the site guard
  ansible.builtin.import_tasks: remove.yml
  when: not site_guard_enabled
