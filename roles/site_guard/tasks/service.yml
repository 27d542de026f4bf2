---
- name: Give a new site its first record
  ansible.builtin.command: langflow-ha-site init
  register: __site_guard_first
  changed_when: __site_guard_first.stdout == 'created'
  when: __site_guard_acts

- name: Wait until the site guard knows whether this site writes
  ansible.builtin.wait_for:
    path: /run/langflow-ha-site/status.json
    search_regex: '"epoch": [1-9]'
    timeout: 60
