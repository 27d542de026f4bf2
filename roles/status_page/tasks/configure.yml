---
- name: Write the status page configuration
  ansible.builtin.template:
    src: status-page.json.j2
    dest: /etc/langflow-ha/status-page.json
    owner: root
    group: root
    mode: "0644"
    validate: /usr/local/bin/langflow-ha-node page --check-config --config %s
  when: not ansible_check_mode or __node_daemon_code.stat.exists
  notify: Restart the status page

# The daemon reads this file for every query, so no restart is needed.
- name: Write the status page's monitoring password
  ansible.builtin.copy:
    content: "{{ status_page_alertmanager_user }}:{{ status_page_alertmanager_password }}\n"
    dest: /etc/langflow-ha/status-page.secrets
    owner: root
    group: "{{ omit if ansible_check_mode and __node_daemon_group is changed else 'langflow-ha-page' }}"
    mode: "0640"
  no_log: "{{ status_page_no_log }}"
  when:
    - __status_page_asks
    - not ansible_check_mode or __node_daemon_code.stat.exists

# Read for every report, so no restart is needed. HAProxy says which tenants exist, so an outdated entry does no harm.
- name: Write the tenants' host names for the node report
  ansible.builtin.copy:
    content: "{{ status_page_tenant_hosts | to_nice_json }}\n"
    dest: /etc/langflow-ha/tenant-hosts.json
    owner: root
    group: root
    mode: "0644"
  when: status_page_served and status_page_tenant_hosts | length > 0

# Read for every request, so no restart is needed.
- name: Install the status page's runbooks
  ansible.builtin.copy:
    content: "{{ role_path | realpath | status_page_runbooks }}\n"
    dest: /opt/langflow-ha/lib/runbooks.json
    owner: root
    group: root
    mode: "0644"
  diff: false
  when:
    - status_page_served
    - not ansible_check_mode or __node_daemon_code.stat.exists

- name: Write the node report units
  service_file:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    owner: root
    group: root
    mode: "0644"
  loop:
    - langflow-ha-report.socket
    - langflow-ha-report.service
  notify: Restart the node report socket

- name: Write the status page unit
  service_file:
    src: langflow-ha-page.service.j2
    dest: /etc/systemd/system/langflow-ha-page.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the status page
