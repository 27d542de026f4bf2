---
# Patroni rereads its settings and its REST API certificate, and reloads PostgreSQL. Connections stay open. Settings that need a
# restart are marked as pending, which dynamic_config.yml detects.
- name: Reload Patroni
  ansible.builtin.systemd_service:
    name: patroni.service
    state: reloaded
  # A reload with unchanged files changes nothing.
  changed_when: false
