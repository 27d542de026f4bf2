---
canary_node: ""
# Percent of all requests.
canary_share: 10
# 0 = deploy the canary now and compare later (langflow-ha canary).
canary_minutes: 10
canary_requests: 200
canary_decide: false
canary_nodes: []
canary_policy: balance
canary_former_version: ""
canary_version: ""
canary_agent: /usr/local/bin/langflow-ha
