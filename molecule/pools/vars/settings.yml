---
# Inventory variables of the scenario. The machine that runs the tests has the first address of the lab's network.
sandbox_mode: enforce
sandbox_allow:
  - "{{ vip_ipv4.split('.')[:3] | join('.') }}.1:11480"
  - "{{ vip_ipv4.split('.')[:3] | join('.') }}.1:11492"
  - "*.listed.test:11492"
langflow_background_timeout_seconds: 20
langflow_v1_timeout_seconds: 45

gateway_verify_tokens: true
gateway_requests_per_address: 100000
gateway_requests_per_credential: 5000
# The first rate limit window begins when HAProxy starts. Counts decay in later windows, so the tests must end within the first.
gateway_window_seconds: 3600
