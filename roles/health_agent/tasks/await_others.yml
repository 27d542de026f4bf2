---
# Run this before a play drains a LangFlow, so that a graceful restart that has started or is about to start finishes first. None starts after the
# drain, because the agents then see that a LangFlow gets no traffic. An unreachable agent can be ignored: it restarts nothing, and the others do not
# restart while they cannot reach it.
- name: Wait until no health agent is gracefully restarting LangFlow
  ansible.builtin.uri:
    url: http://{{ "[%s]" % item.address if ":" in item.address else item.address }}:{{ health_agent_http_port }}/peer
    return_content: true
    timeout: 5
  loop: "{{ health_agent_members }}"
  loop_control:
    label: "{{ item.name }}"
  register: __health_agent_peer
  until: __health_agent_peer.json.recycling | default("idle") == "idle"
  failed_when: __health_agent_peer.json.recycling | default("idle") != "idle"
  retries: "{{ ((health_agent_langflow_graceful_timeout | int * 2 + health_agent_langflow_start_timeout | int + 60) / 5) | int }}"
  delay: 5
  when: not ansible_check_mode
