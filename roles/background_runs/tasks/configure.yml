---
- name: Write the langflow-ha-runs configuration
  ansible.builtin.template:
    src: runs.json.j2
    dest: /etc/langflow-ha/runs.json
    owner: root
    group: root
    mode: "0644"
    validate: >-
      /usr/bin/env PYTHONPATH={{ background_runs_code }} /usr/bin/python3 -m langflow_ha.runs --check-config --config %s
  when: not ansible_check_mode or __background_runs_code.stat.exists
  notify: Restart langflow-ha-runs

- name: Write the langflow-ha-runs secrets
  ansible.builtin.template:
    src: runs.secrets.j2
    dest: /etc/langflow-ha/runs.secrets
    owner: root
    group: "{{ omit if ansible_check_mode and __background_runs_group is changed else 'langflow-ha-runs' }}"
    mode: "0640"
  no_log: "{{ background_runs_no_log }}"
  when: not ansible_check_mode or __background_runs_code.stat.exists
  notify: Restart langflow-ha-runs

- name: Write the langflow-ha-runs unit
  ansible.builtin.template:
    src: langflow-ha-runs.service.j2
    dest: /etc/systemd/system/langflow-ha-runs.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart langflow-ha-runs
