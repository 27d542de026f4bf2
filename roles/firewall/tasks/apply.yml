---
# The unit deletes the table when it stops; disabled, it does not load these rules at the next start of the node either.
- name: Arm the way back
  ansible.builtin.command: >-
    systemd-run --collect --unit=langflow-ha-firewall-undo --on-active={{ firewall_undo_seconds }}
    systemctl disable --now langflow-ha-firewall.service
  changed_when: true

- name: Load the rule set
  systemd_service:
    name: langflow-ha-firewall.service
    daemon_reload: true
    state: reloaded

- name: Forget the connection that the old rules let in
  ansible.builtin.meta: reset_connection

- name: Reach the node through the new rules
  ansible.builtin.wait_for_connection:
    timeout: "{{ firewall_undo_seconds // 2 }}"

- name: Disarm the way back
  ansible.builtin.systemd_service:
    name: langflow-ha-firewall-undo.timer
    state: stopped
