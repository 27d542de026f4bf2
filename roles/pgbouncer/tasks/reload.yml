---
# PgBouncer rereads its settings and its certificate. Connections stay open.
- name: Reload PgBouncer
  ansible.builtin.systemd_service:
    name: langflow-ha-pooler.service
    state: reloaded
  changed_when: false
