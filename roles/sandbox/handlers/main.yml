---
# A restart of LangFlow loads the rules and restarts Squid, so both change while the node is drained.
- name: Mark LangFlow for a restart with the changed sandbox
  ansible.builtin.group_by:
    key: restart_langflow
  changed_when: false
  when: __sandbox_langflow.stat.exists
  listen: Apply the sandbox
