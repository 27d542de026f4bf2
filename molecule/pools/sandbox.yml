---
# Inventory variables for tests/test_sandbox.py. The machine that runs the tests has the first address of the lab's network.
sandbox_mode: enforce
sandbox_allow:
  - "{{ vip_ipv4.split('.')[:3] | join('.') }}.1:11480"
  - "{{ vip_ipv4.split('.')[:3] | join('.') }}.1:11492"
  - "*.listed.test:11492"
langflow_background_timeout_seconds: 20
