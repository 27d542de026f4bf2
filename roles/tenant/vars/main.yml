---
__tenant_names_here: "{{ tenant_list | map(attribute='name') | list }}"
__tenant_installed: >-
  {{ __tenant_found.files | default([]) | map(attribute='path') | select('match', '/etc/langflow/tenants/')
     | map('basename') | map('splitext') | map('first') | list }}
