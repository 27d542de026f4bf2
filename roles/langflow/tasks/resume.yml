---
- name: Check whether an interrupted run left LangFlow drained
  ansible.builtin.stat:
    path: "{{ __langflow_turn_file }}"
  register: __langflow_turn

# A separate group, so that this node gets traffic again before another is drained. A two-node site would otherwise have no node serving.
- name: Mark the node to resume the interrupted LangFlow restart
  ansible.builtin.group_by:
    key: restart_resumed
  changed_when: false
  when: __langflow_turn.stat.exists
