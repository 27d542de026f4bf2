---
- name: Trust the certificate authorities
  ansible.builtin.command: update-ca-certificates
  changed_when: true

- name: Reload chrony's time servers
  ansible.builtin.command: chronyc reload sources
  changed_when: true

- name: Apply the CPU weight of login sessions
  systemd_unit:
    daemon_reload: true
