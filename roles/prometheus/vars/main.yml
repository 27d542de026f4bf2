---
__prometheus_host: "{{ prometheus_address | url_host }}"
__prometheus_long_unit: langflow-ha-prometheus-long.service
# The salt must differ between passwords and stay the same between runs. It is not a secret.
__prometheus_salt: "$2b$10${{ ((prometheus_site ~ prometheus_node_name ~ 'prometheus') | hash('sha256'))[:21] }}u"
# Prometheus repairs torn files itself, but does not start if a head chunk file has a torn header. It rebuilds these files from its WAL.
__prometheus_drop_torn_chunks: >-
  /bin/sh -c 'for f in DATA/chunks_head/0*; do od -An -tx1 -N8 "$$f" 2>/dev/null | grep -q "01 30 bc 91 .. .. .. .."
  || rm -fv DATA/chunks_head/0*; done'
__prometheus_repair: /usr/local/sbin/langflow-ha-prometheus-repair
