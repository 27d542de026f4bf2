---
- name: Load the firewall rules on trial
  ansible.builtin.command:
    argv: ["{{ __firewall_command }}", try, "{{ firewall_undo_seconds }}"]
  changed_when: true

# This first closes the connection that was opened under the old rules.
- name: Reconnect to the node through the new firewall rules
  ansible.builtin.wait_for_connection:
    timeout: "{{ firewall_undo_seconds // 2 }}"

- name: Confirm the firewall rules
  ansible.builtin.command:
    argv: ["{{ __firewall_command }}", confirm]
  changed_when: true
