---
- name: Create the trace collector's configuration directory
  ansible.builtin.file:
    path: /etc/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the trace collector configuration
  ansible.builtin.template:
    src: traces.json.j2
    dest: /etc/langflow-ha/traces.json
    owner: root
    group: "{{ omit if ansible_check_mode and __trace_collector_group is changed else 'langflow-ha-traces' }}"
    mode: "0640"
    validate: "{{ __trace_collector_program }} validate --config %s"
  no_log: "{{ trace_collector_no_log }}"
  when: not ansible_check_mode or __trace_collector_installed is not changed
  notify: Restart the trace collector

- name: Write the trace collector unit
  service_file:
    src: langflow-ha-traces.service.j2
    dest: /etc/systemd/system/langflow-ha-traces.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the trace collector
