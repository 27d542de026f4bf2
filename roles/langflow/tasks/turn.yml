---
# Entry point for plays that drain LangFlow for a restart. Call it before draining, and with langflow_turn_over once traffic is back.
# If the run is interrupted in between, the next run finds the marker.
- name: Set or clear the marker for a drained LangFlow restart
  ansible.builtin.file:
    path: "{{ __langflow_turn_file }}"
    state: "{{ 'absent' if langflow_turn_over else 'touch' }}"
    mode: "{{ omit if langflow_turn_over else '0644' }}"
