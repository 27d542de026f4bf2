---
# A restart of the owner hands the VIP over (about 0.1 s): restart the owner last.
- name: Restart keepalived
  systemd_service:
    name: keepalived.service
    state: restarted
    daemon_reload: true

- name: Wait until it has settled as owner or backup
  ansible.builtin.import_tasks: await.yml
