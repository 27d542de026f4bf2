---
# A reload keeps the VRRP state and the VIP. A daemon that was not running before
# reads the configuration when it starts.
- name: Reload keepalived
  ansible.builtin.systemd_service:
    name: keepalived.service
    state: reloaded
  when: __keepalived_was.rc == 0

- name: Load keepalived's kernel settings
  ansible.builtin.command:
    argv: [sysctl, --quiet, --load, /etc/sysctl.d/60-langflow-ha-keepalived.conf]
  changed_when: true

# A daemon that was just started already uses the new unit.
- name: Mark keepalived for a restart
  ansible.builtin.group_by:
    key: restart_keepalived
  changed_when: false
  when: __keepalived_was.rc == 0
