---
- name: Trust the certificate authorities
  ansible.builtin.command: update-ca-certificates
  changed_when: true

- name: Reread the time servers
  ansible.builtin.command: chronyc reload sources
  changed_when: true

- name: Reread the share of logins
  systemd_service:
    daemon_reload: true
