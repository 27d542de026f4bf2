---
# The patch distinct_ids refuses new ones. Each database is read from the first of its LangFlow's nodes.
- name: Find the flows that have the ID of a user
  ansible.builtin.command:
    argv: >-
      {{ ['/usr/local/lib/langflow-ha/langflow-admin'] + (['--tenant', item] if item else [])
         + ['script', '/usr/local/bin/langflow-ha-node', 'flow-ids'] }}
  loop: "{{ __first_of_instances }}"
  register: __flow_ids
  changed_when: false
  failed_when: false
  check_mode: false

- name: Warn of the flows that have the ID of a user
  ansible.builtin.debug:
    msg: >-
      WARNING: {{ 'in the tenant ' ~ item.item ~ ', ' if item.item else '' }}{{ item.stdout_lines | join('; ') }}.
      Sign in as the owner and delete the flow, which keeps the files. Do not erase the owner's data before that.
      See "Flows with a user's ID" in docs/upgrade.md.
  loop: "{{ __flow_ids.results | selectattr('rc', 'defined') | selectattr('rc', 'eq', 0) | selectattr('stdout') | list }}"
  loop_control:
    label: "{{ item.item or 'LangFlow' }}"
