---
- name: Swap in the staged databases
  ansible.builtin.command:
    argv: "{{ ['/usr/local/bin/langflow-ha-backup', 'copy', 'swap'] + (__staging_loaded.stdout | from_json).tenants }}"
  register: __staging_swapped
  changed_when: true
  when: __staging_is_primary

- name: Report what the staging copy has turned off
  ansible.builtin.debug:
    msg: >-
      {%- for name, stopped in (__staging_loaded.stdout | from_json).stopped.items() %}
      {{- 'Tenant ' ~ name if name else 'LangFlow' }}: {{ stopped.runs }} runs cancelled, {{ stopped.triggers }} triggers paused,
      {{ stopped.connections }} connections signed out. {% endfor -%}
      Replaced databases, kept until you drop them: {{ __staging_swapped.stdout | from_json | join(', ') }}.
  when: __staging_is_primary
