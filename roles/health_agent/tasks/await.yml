---
# Used after a reboot. A node is healthy ("fit") if it reaches a majority; a balancer also needs a working HAProxy.
- name: Wait until the health agent reports the node as healthy
  ansible.builtin.uri:
    url: http://{{ "[%s]" % health_agent_address if ":" in health_agent_address else health_agent_address }}:{{ health_agent_http_port }}/status
    return_content: true
  register: __health_agent_status
  until: __health_agent_status.json.standing | default("unknown") == "fit"
  retries: 60
  delay: 2
