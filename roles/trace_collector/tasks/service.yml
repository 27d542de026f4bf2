---
# A check of a first run has no unit yet.
- name: Look for the unit
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-traces.service
  register: __trace_collector_unit
  when: ansible_check_mode

- name: Start the collector
  systemd_service:
    name: langflow-ha-traces.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __trace_collector_unit.stat.exists

- name: Apply what was configured
  ansible.builtin.meta: flush_handlers

- name: Wait until it answers
  ansible.builtin.uri:
    url: http://{{ trace_collector_listen_addresses[0] | regex_replace('^(.*:.*)$', '[\1]') }}:{{ trace_collector_http_port }}/metrics
    timeout: 5
  register: __trace_collector_ready
  until: __trace_collector_ready.status == 200
  retries: 30
  delay: 2
  when: not ansible_check_mode
