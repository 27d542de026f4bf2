---
# Always enforced, because the rules also keep a tenant off the other tenants' ports.
- name: Deploy the sandbox of the tenant {{ __tenant.name }}
  ansible.builtin.include_role:
    name: sandbox
  vars:
    sandbox_instance: "{{ __tenant.name }}"
    sandbox_mode: enforce
    sandbox_allow: "{{ __tenant.sandbox_allow }}"
    sandbox_web_services: "{{ tenant_web_services }}"
    sandbox_proxy_port: "{{ __tenant.proxy_port }}"
    sandbox_listening_ports: ["{{ __tenant.port }}", "{{ __tenant.metrics_port }}"]
    sandbox_local_services:
      - {address: 127.0.0.1, ports: "{{ tenant_local_ports }}"}
      - {address: "{{ tenant_address }}", ports: ["{{ __tenant.port }}"]}
