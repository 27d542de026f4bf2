---
# Exists from just before a renewal until every daemon is verified to serve the new certificate.
__tls_renewed_file: "{{ tls_directory }}/renewed"
