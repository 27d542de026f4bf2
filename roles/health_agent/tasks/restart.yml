---
# Does not move the VIP, because the new agent starts from the old agent's weight.
- name: Restart the health agent and langflow-ha-restart.path
  systemd_unit:
    name: "{{ item }}"
    state: restarted
    daemon_reload: true
  loop:
    - langflow-ha-agent.service
    - langflow-ha-restart.path

- name: Wait until the restarted health agent reports the node's state
  ansible.builtin.uri:
    url: http://{{ "[%s]" % health_agent_address if ":" in health_agent_address else health_agent_address }}:{{ health_agent_http_port }}/status
    return_content: true
  register: __health_agent_status
  until: __health_agent_status.json.standing | default("unknown") != "unknown"
  retries: 20
  delay: 1
