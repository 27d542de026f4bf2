---
__prometheus_host: "{{ '[%s]' | format(prometheus_address) if ':' in prometheus_address else prometheus_address }}"
__prometheus_long_unit: langflow-ha-prometheus-long.service
# The salt must differ between passwords and stay the same between runs. It is not a secret.
__prometheus_salt: "$2b$10${{ ((prometheus_site ~ prometheus_node_name ~ 'prometheus') | hash('sha256'))[:21] }}u"
