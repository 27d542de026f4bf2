---
# Restarting the VIP owner moves the VIP (about 0.1 s), so restart the owner last.
- name: Restart Keepalived
  systemd_service:
    name: keepalived.service
    state: restarted
    daemon_reload: true

- name: Wait until Keepalived is active
  ansible.builtin.import_tasks: await.yml
