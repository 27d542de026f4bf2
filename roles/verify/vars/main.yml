---
__verify_kit_name: langflow-ha-kit
__verify_release: /opt/langflow/current
__verify_due: "{{ not ansible_check_mode and __verify_recorded.rc | default(1) != 0 }}"
# The site's certificate does not name this address. The standbys check the certificate.
__verify_own_url: https://127.0.0.1
__verify_balancer_socket: /run/haproxy/admin.sock
__verify_owners: >-
  {{ ansible_play_hosts
     | zip(ansible_play_hosts | map('extract', hostvars) | map(attribute='__verify_address.stdout', default=''))
     | selectattr(1) | map('first') | list }}
__verify_runner: >-
  {{ ansible_play_hosts
     | zip(ansible_play_hosts | map('extract', hostvars) | map(attribute='__verify_url', default=''))
     | selectattr(1, 'eq', __verify_own_url) | map('first') | first | default(__verify_owners | first) | default(inventory_hostname) }}
__verify_outcome: >-
  {{ __verify_used.stdout | from_json if __verify_used.rc | default(1) == 0
     else {'failure': 'The check ended without a result: ' ~ __verify_used.stderr_lines | default([]) | last | default('no error message')} }}
__verify_code: /usr/local/bin/langflow-ha-node
