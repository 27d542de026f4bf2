---
- name: Create the exporters' directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: "{{ ['/etc/prometheus'] + __exporters_units }}"
  vars:
    __exporters_units: >-
      {{ __exporters_wanted | map('regex_replace', '^(.*)$', '/etc/systemd/system/prometheus-\1-exporter.service.d') | list }}

- name: Write the exporters' web configuration
  service_file:
    src: exporters-web.yml.j2
    dest: /etc/prometheus/exporters-web.yml
    owner: root
    group: root
    mode: "0644"
  notify: Restart the exporters

- name: Write the blackbox exporter's probe modules
  service_file:
    src: blackbox.yml.j2
    dest: /etc/prometheus/blackbox.yml
    owner: root
    group: root
    mode: "0644"
    validate: prometheus-blackbox-exporter --config.check --config.file=%s
  when: exporters_probe_enabled
  notify: Restart the exporters

- name: Write the exporters' environment files
  service_file:
    src: "{{ item }}.j2"
    dest: /etc/default/prometheus-{{ item }}-exporter
    owner: root
    group: root
    # systemd reads the file as root. It contains the Valkey exporter's password.
    mode: "0600"
  loop: "{{ __exporters_wanted }}"
  no_log: "{{ exporters_no_log }}"
  notify: Restart the exporters

- name: Write the exporters' hardening drop-ins
  service_file:
    src: unit.conf.j2
    dest: /etc/systemd/system/prometheus-{{ item }}-exporter.service.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  loop: "{{ __exporters_wanted }}"
  notify: Restart the exporters
