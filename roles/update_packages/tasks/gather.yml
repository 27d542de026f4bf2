---
# Also runs in check mode, because stale package lists would give a wrong plan.
- name: Query pending package updates and services that use outdated files
  ansible.builtin.command:
    cmd: >-
      /usr/local/bin/langflow-ha-node updates {{ '--refresh' if __update_packages_refresh | default(false) else '' }}
      --scope {{ update_packages_scope }} {{ update_packages_only | as_list | join(' ') }}
  register: __update_packages_looked
  changed_when: false
  check_mode: false
