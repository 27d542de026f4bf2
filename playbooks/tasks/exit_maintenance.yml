---
# Returns a node from maintenance. Parameter: proved, whether a test flow must run on the node before it gets traffic.
- name: Turn off maintenance mode in the health agent
  ansible.builtin.include_role:
    name: maintenance
    tasks_from: agent
  vars:
    maintenance_state: "off"

- name: Wait for LangFlow
  ansible.builtin.include_role:
    name: langflow
    tasks_from: start
  when: __is.langflow

- name: Run a test flow on the node
  ansible.builtin.include_role:
    name: verify
    tasks_from: flow
  vars:
    verify_url: "{{ __upgrade_node_url }}"
  when: proved | default(false) and __is.langflow and not __at_standby

- name: Return the LangFlow node to traffic
  ansible.builtin.include_tasks: undrain.yml
  when: __is.langflow
