---
# Marks only an agent that was already running. A newly started agent has the new files.
- name: Mark health agent for restart
  ansible.builtin.group_by:
    key: restart_health_agent
  when: __health_agent_before.stat.exists
