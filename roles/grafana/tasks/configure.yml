---
- name: Create Grafana's directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: root
    group: "{{ item.group | default('root') }}"
    mode: "{{ item.mode | default('0755') }}"
  loop:
    - {path: "{{ __grafana_provisioning }}", group: grafana, mode: "0750"}
    - {path: "{{ __grafana_provisioning }}/datasources", group: grafana, mode: "0750"}
    - {path: "{{ __grafana_provisioning }}/dashboards", group: grafana, mode: "0750"}
    - {path: /var/lib/langflow-ha-grafana}
    - {path: /etc/systemd/system/grafana-server.service.d}
  loop_control:
    label: "{{ item.path }}"

- name: Write Grafana's password file
  ansible.builtin.copy:
    content: "{{ grafana_password }}"
    dest: "{{ __grafana_provisioning }}/password"
    owner: root
    group: grafana
    mode: "0640"
  no_log: "{{ grafana_no_log }}"
  notify: Restart Grafana

- name: Write Grafana's configuration
  service_file:
    src: "{{ item.src }}.j2"
    dest: "{{ item.dest }}"
    owner: root
    group: grafana
    mode: "0640"
  loop:
    - {src: grafana.ini, dest: /etc/grafana/grafana.ini}
    - {src: datasources.yml, dest: "{{ __grafana_provisioning }}/datasources/langflow-ha.yml"}
    - {src: dashboards.yml, dest: "{{ __grafana_provisioning }}/dashboards/langflow-ha.yml"}
    - {src: unit.conf, dest: /etc/systemd/system/grafana-server.service.d/langflow-ha.conf}
  loop_control:
    label: "{{ item.dest }}"
  no_log: "{{ grafana_no_log }}"
  notify: Restart Grafana

# Grafana picks up dashboard changes without a restart.
- name: Write the Grafana dashboards
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.file', 'dashboards/' ~ item ~ '.yml') | from_yaml | grafana_dashboard(grafana_logs_url) | to_nice_json(sort_keys=true) }}\n"
    dest: /var/lib/langflow-ha-grafana/{{ item }}.json
    owner: root
    group: root
    mode: "0644"
  loop: "{{ grafana_dashboards }}"

- name: List the installed Grafana dashboards
  ansible.builtin.find:
    paths: /var/lib/langflow-ha-grafana
    file_type: any
  register: __grafana_present

- name: Remove obsolete Grafana dashboards
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __grafana_present.files | map(attribute='path') | difference(__grafana_wanted) }}"
  vars:
    __grafana_wanted: "{{ grafana_dashboards | map('regex_replace', '^(.*)$', '/var/lib/langflow-ha-grafana/\\1.json') }}"
