---
- name: Start and enable the health agent and langflow-ha-restart.path
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: true
    state: started
    daemon_reload: "{{ __health_agent_units is changed }}"
  loop:
    - langflow-ha-agent.service
    - langflow-ha-restart.path
  when: not ansible_check_mode or __health_agent_bin.stat.exists
