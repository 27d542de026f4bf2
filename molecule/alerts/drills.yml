---
# The deployment keeps two cores busy. An alert that is already pending would fire early, which proves nothing.
- name: Wait for the load of the deployment to pass
  hosts: monitoring
  gather_facts: false
  tasks:
    - name: Wait until Prometheus has no pending CPU alert
      ansible.builtin.uri:
        url: https://{{ ansible_host }}:9090/api/v1/query?query={{ 'ALERTS{alertname=~"LangflowCpuBusy|LangflowOverloaded"}' | urlencode }}
        url_username: operator
        url_password: "{{ secret_monitoring_password }}"
        force_basic_auth: true
        ca_path: /etc/langflow-ha/tls/ca.crt
        use_proxy: false
      register: pending
      until: pending.json.data.result | default(none) == []
      retries: 60
      delay: 10

- name: Test the alerts
  hosts: localhost
  gather_facts: false
  vars_files: [../shared/vars/operator.yml]
  tasks:
    # The outages come last, because their restarts and errors would make other alerts pending. A failed group stops no other.
    - name: Check that every alert fires in time and resolves
      ansible.builtin.command:
        argv: [langflow-ha, drill, alerts, "--group={{ item }}", "--lab={{ lab }}", "--report={{ project }}/.lab/{{ lab }}-{{ item }}.md"]
      loop: "{{ (lookup('ansible.builtin.env', 'ALERT_GROUPS') or 'warnings slow outages') | split }}"
      changed_when: true
