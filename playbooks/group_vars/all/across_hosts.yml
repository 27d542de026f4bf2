---
# Settings that a role on other hosts depends on. An inventory may have them only in a group or a host.
# A host's own value also comes from hostvars, so that it does not depend on the role defaults of the play.

# The balancers must allow the longest run of any node.
__longest_run: >-
  {{ (groups['langflow'] | default([]) | map('extract', hostvars)
      | map(attribute='langflow_run_timeout_seconds', default=300) | list
      + [inventory_hostname] | host_values(hostvars, 'langflow_run_timeout_seconds'))
     | map('int') | max | default(300) }}
__langflow_proxy_url: >-
  {{ ([inventory_hostname] + groups['langflow'] | default([]))
     | host_values(hostvars, 'langflow_proxy_url') | first | default('') }}
__langflow_no_proxy_hosts: >-
  {{ ([inventory_hostname] + groups['langflow'] | default([]))
     | host_values(hostvars, 'langflow_no_proxy_hosts') | first | default([]) }}
# Only the first two nodes run the exporter.
__exporter_limits: >-
  {{ ([inventory_hostname] + (groups['langflow'] | default([]))[:2])
     | host_values(hostvars, 'langflow_exporter_limits') | first | default({}) }}
__runs_on_editors: >-
  {{ ([inventory_hostname] + groups['balancer'] | default([]))
     | host_values(hostvars, 'haproxy_runs_on_editors') | map('bool') | max | default(false) }}
__grafana_package: >-
  {{ ([inventory_hostname] + groups['monitoring'] | default([]))
     | host_values(hostvars, 'grafana_package') | first | default('') }}
