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
      when: lookup('ansible.builtin.env', 'ALERT_GROUP') != 'slow'  # That group has no alert that depends on load.

- name: Test the scenario's group of alerts
  hosts: localhost
  gather_facts: false
  vars_files: [vars/operator.yml]
  tasks:
    - name: Check that every alert fires in time and resolves
      ansible.builtin.command:
        argv: [langflow-ha, drill, alerts, "--group={{ lookup('ansible.builtin.env', 'ALERT_GROUP') }}", "--lab={{ lab }}", "--report={{ noticed }}"]
      changed_when: true
