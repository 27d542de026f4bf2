---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the trace collector unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-traces.service
  register: __trace_collector_unit
  when: ansible_check_mode

- name: Start the trace collector
  systemd_unit:
    name: langflow-ha-traces.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __trace_collector_unit.stat.exists

- name: Apply the trace collector configuration
  ansible.builtin.meta: flush_handlers

- name: Wait until the trace collector answers
  ansible.builtin.uri:
    url: http://{{ trace_collector_listen_addresses[0] | url_host }}:{{ trace_collector_http_port }}/metrics
    timeout: 5
  register: __trace_collector_ready
  until: __trace_collector_ready.status == 200
  retries: 30
  delay: 2
  when: not ansible_check_mode
