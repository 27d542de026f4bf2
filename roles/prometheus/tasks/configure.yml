---
- name: Create the Prometheus directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop:
    - /etc/prometheus/rules
    - /etc/systemd/system/prometheus.service.d

# Uses crypt() of the node's C library. The password is passed on stdin.
- name: Hash the Prometheus password
  ansible.builtin.command:
    cmd: perl -e 'chomp(my ($word, $salt) = <STDIN>); print crypt($word, $salt)'
    stdin: "{{ prometheus_password }}\n{{ __prometheus_salt }}"
  register: __prometheus_hash
  changed_when: false
  check_mode: false
  no_log: "{{ prometheus_no_log }}"

# Prometheus reads this file for every connection, so no reload is needed.
- name: Write the Prometheus web configuration
  ansible.builtin.template:
    src: web.yml.j2
    dest: /etc/prometheus/prometheus-web.yml
    owner: root
    group: prometheus
    mode: "0640"
    validate: promtool check web-config %s
  no_log: "{{ prometheus_no_log }}"

- name: Write the Prometheus client password
  ansible.builtin.copy:
    content: "{{ prometheus_password }}"
    dest: /etc/prometheus/password
    owner: root
    group: prometheus
    mode: "0640"
  no_log: "{{ prometheus_no_log }}"
  notify: Reload Prometheus

- name: Write the Prometheus rule files
  ansible.builtin.copy:
    content: "{{ lookup('ansible.builtin.file', 'rules/' ~ item ~ '.yml') | replace('docs/runbooks/', prometheus_runbook_url) }}\n"
    dest: /etc/prometheus/rules/{{ item }}.yml
    owner: root
    group: root
    mode: "0644"
    validate: promtool check rules %s
  loop: "{{ prometheus_rules }}"
  notify: Reload Prometheus

- name: List the installed Prometheus rule files
  ansible.builtin.find:
    paths: /etc/prometheus/rules
    file_type: any
  register: __prometheus_present

- name: Remove obsolete Prometheus rule files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __prometheus_present.files | map(attribute='path') | difference(__prometheus_wanted) }}"
  vars:
    __prometheus_wanted: "{{ prometheus_rules | map('regex_replace', '^(.*)$', '/etc/prometheus/rules/\\1.yml') }}"
  notify: Reload Prometheus

- name: Write the Prometheus configuration
  ansible.builtin.template:
    src: prometheus.yml.j2
    dest: /etc/prometheus/prometheus.yml
    owner: root
    group: root
    mode: "0644"
    validate: promtool check config %s
  notify: Reload Prometheus

- name: Write the Prometheus unit settings
  service_file:
    src: "{{ item.src }}.j2"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - {src: prometheus, dest: /etc/default/prometheus}
    - {src: unit.conf, dest: /etc/systemd/system/prometheus.service.d/langflow-ha.conf}
  loop_control:
    label: "{{ item.dest }}"
  notify: Restart Prometheus
