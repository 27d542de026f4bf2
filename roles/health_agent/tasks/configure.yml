---
- name: Write Valkey's password for the report
  ansible.builtin.copy:
    content: "{{ health_agent_report_valkey_password }}\n"
    dest: /etc/langflow-ha/valkey.password
    owner: root
    group: root
    mode: "0600"
  when:
    - health_agent_report_valkey_password | length > 0
    - not ansible_check_mode or __health_agent_bin.stat.exists
  no_log: "{{ health_agent_no_log }}"

- name: Write the health agent's configuration
  ansible.builtin.template:
    src: agent.json.j2
    dest: /etc/langflow-ha/agent.json
    owner: root
    group: root
    mode: "0644"
    validate: /usr/local/bin/langflow-ha --config %s agent --check-config
  when: not ansible_check_mode or __health_agent_bin.stat.exists
  notify: Mark health agent for restart

- name: Write the health agent's units
  service_file:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    owner: root
    group: root
    mode: "0644"
  loop:
    - langflow-ha-agent.service
    - langflow-ha-restart.path
    - langflow-ha-restart.service
  register: __health_agent_units
  notify: Mark health agent for restart
