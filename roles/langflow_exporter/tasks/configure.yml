---
- name: Write the flow exporter configuration
  ansible.builtin.template:
    src: exporter.json.j2
    dest: /etc/langflow-ha/exporter.json
    owner: root
    group: root
    mode: "0644"
    validate: >-
      /usr/bin/env PYTHONPATH={{ langflow_exporter_code }} /usr/bin/python3 -m langflow_ha.exporter --check-config --config %s
  when: not ansible_check_mode or __langflow_exporter_code.stat.exists
  notify: Restart the flow exporter

- name: Write the flow exporter secrets
  ansible.builtin.template:
    src: exporter.secrets.j2
    dest: /etc/langflow-ha/exporter.secrets
    owner: root
    group: "{{ omit if ansible_check_mode and __langflow_exporter_group is changed else 'langflow-ha-exporter' }}"
    mode: "0640"
  no_log: "{{ langflow_exporter_no_log }}"
  when: not ansible_check_mode or __langflow_exporter_code.stat.exists
  notify: Restart the flow exporter

- name: Write the flow exporter unit
  ansible.builtin.template:
    src: langflow-ha-exporter.service.j2
    dest: /etc/systemd/system/langflow-ha-exporter.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the flow exporter
