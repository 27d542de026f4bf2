---
# A rollback or an external `flush ruleset` removes the rules without changing the file or the unit.
- name: Check whether the firewall rules are loaded
  ansible.builtin.command:
    argv: [nft, list, table, inet, langflow_ha]
  register: __firewall_loaded
  changed_when: false
  failed_when: false
  check_mode: false
  when: firewall_enabled

- name: Load a changed or missing firewall rule set with automatic rollback
  ansible.builtin.include_tasks: apply.yml
  when:
    - firewall_enabled
    - __firewall_rules is changed or __firewall_unit is changed or __firewall_loaded.rc != 0
    - not ansible_check_mode

- name: Enable or disable the firewall unit
  ansible.builtin.systemd_service:
    name: langflow-ha-firewall.service
    enabled: "{{ firewall_enabled }}"
    state: "{{ 'started' if firewall_enabled else 'stopped' }}"
  when: not ansible_check_mode or __firewall_unit is not changed
