---
# Entry point for plays that drain LangFlow for a restart. Call it before draining, and with langflow_turn_over once traffic is back.
# If the run is interrupted in between, the next run finds the marker.
- name: Set or clear the marker for a drained LangFlow restart
  ansible.builtin.file:
    path: "{{ __langflow_turn_file }}"
    state: "{{ 'absent' if langflow_turn_over else 'touch' }}"
    mode: "{{ omit if langflow_turn_over else '0644' }}"

- name: Tell Prometheus of the planned LangFlow restart
  ansible.builtin.copy:
    content: |
      # HELP langflow_ha_planned_restart_timestamp_seconds When a playbook began to restart LangFlow; 0 once it has ended.
      # TYPE langflow_ha_planned_restart_timestamp_seconds gauge
      langflow_ha_planned_restart_timestamp_seconds {{ 0 if langflow_turn_over else now().timestamp() | int }}
    dest: /var/lib/prometheus/node-exporter/langflow_ha_restart.prom
    mode: "0644"
  changed_when: false
  # Only an alert depends on it, and a site that was deployed by tags may have no node exporter.
  failed_when: false
