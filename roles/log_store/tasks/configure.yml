---
- name: Create the log store configuration directory
  ansible.builtin.file:
    path: /etc/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the log store query password
  ansible.builtin.copy:
    content: "{{ log_store_password }}"
    dest: /etc/langflow-ha/log-store.password
    owner: root
    group: "{{ omit if ansible_check_mode and __log_store_user is changed else 'langflow-ha-logs' }}"
    mode: "0640"
  no_log: "{{ log_store_no_log }}"
  notify: Restart the log store

- name: Configure the log store's authenticating proxy
  service_file:
    src: log-gate.cfg.j2
    dest: /etc/langflow-ha/log-gate.cfg
    owner: root
    group: haproxy
    mode: "0640"
    validate: /usr/sbin/haproxy -c -f %s
  no_log: "{{ log_store_no_log }}"
  when: __log_store_haproxy.stat.exists or not ansible_check_mode
  notify: Restart the log store's proxy

# VictoriaLogs parses its flags before it prints the version, so an invalid size or duration fails here, with the old unit in place.
- name: Validate the VictoriaLogs flags
  ansible.builtin.command:
    argv: "{{ [__log_store_program] + __log_store_flags + ['-version'] }}"
  changed_when: false
  check_mode: false
  when: not ansible_check_mode or __log_store_installed is not changed

- name: Write the log store unit
  service_file:
    src: langflow-ha-log-store.service.j2
    dest: /etc/systemd/system/langflow-ha-log-store.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the log store

- name: Write the unit of the log store's authenticating proxy
  service_file:
    src: langflow-ha-log-gate.service.j2
    dest: /etc/systemd/system/langflow-ha-log-gate.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the log store's proxy
