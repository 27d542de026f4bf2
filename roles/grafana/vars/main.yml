---
__grafana_host: "{{ grafana_address | url_host }}"
__grafana_provisioning: /etc/langflow-ha-grafana
