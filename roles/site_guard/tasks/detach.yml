---
- name: Stop PostgreSQL at the standby site until its rejoin
  ansible.builtin.command: langflow-ha-site detach
  register: __site_guard_detached
  changed_when: __site_guard_detached.rc == 0
  # A site must be restorable before site.yml has upgraded its guard.
  failed_when: __site_guard_detached.rc != 0 and 'invalid choice' not in __site_guard_detached.stderr

- name: Report that the site guard cannot stop the standby site
  ansible.builtin.debug:
    msg: This site has an earlier release of the kit. The standby site keeps running, and may be rewound without a copy.
  when: __site_guard_detached.rc != 0
