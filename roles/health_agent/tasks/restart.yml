---
# Does not move the VIP: the new agent goes on from the weight that the old one left.
- name: Restart the agent and the wait for its requests
  systemd_service:
    name: "{{ item }}"
    state: restarted
    daemon_reload: true
  loop:
    - langflow-ha-agent.service
    - langflow-ha-restart.path

- name: Wait for the verdict of the new agent
  ansible.builtin.uri:
    url: http://{{ "[%s]" % health_agent_address if ":" in health_agent_address else health_agent_address }}:{{ health_agent_http_port }}/status
    return_content: true
  register: __health_agent_status
  until: __health_agent_status.json.standing | default("unknown") != "unknown"
  retries: 20
  delay: 1
