---
# Before any rules are tried, so that a reboot in the middle of the run loads a firewall too.
- name: Enable or disable the firewall unit
  systemd_unit:
    name: langflow-ha-firewall.service
    daemon_reload: true
    enabled: "{{ firewall_enabled }}"
    state: "{{ omit if firewall_enabled else 'stopped' }}"
  when: not ansible_check_mode or __firewall_unit is not changed

- name: Remove the firewall rules
  ansible.builtin.command:
    argv: ["{{ __firewall_command }}", "off"]
    removes: /etc/langflow-ha/firewall*.nft
  when: not firewall_enabled

# The node is asked, because a rollback, an interrupted run or a `flush ruleset` changes nothing that this run writes.
- name: Check whether the wanted firewall rules are confirmed and loaded
  ansible.builtin.command:
    argv: ["{{ __firewall_command }}", current]
  register: __firewall_current
  changed_when: ansible_check_mode and __firewall_current.rc != 0
  failed_when: false
  check_mode: false
  when: firewall_enabled

- name: Load a changed or missing firewall rule set with automatic rollback
  ansible.builtin.include_tasks: apply.yml
  when:
    - firewall_enabled
    - __firewall_current.rc != 0
    - not ansible_check_mode

- name: Start the firewall unit
  ansible.builtin.systemd_service:
    name: langflow-ha-firewall.service
    state: started
  when:
    - firewall_enabled
    - not ansible_check_mode or __firewall_unit is not changed
