---
- name: Look for a site guard
  ansible.builtin.stat:
    path: /etc/langflow-ha/site.json
  register: __site_guard_present

- name: Make the site a single site
  ansible.builtin.include_tasks: leave.yml
  when: __site_guard_present.stat.exists
