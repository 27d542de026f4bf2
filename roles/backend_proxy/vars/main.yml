---
# Where the site's data is. The check and preflight read this file.
__backend_proxy_address_file: /etc/backend-proxy/database.address
__backend_proxy_database_address: >-
  {{ ['host', 'port', 'name', 'vector_name'] | map('extract', backend_proxy_external_database) | join(' ') }}
