---
# The gateway: rate limits and token verification (docs/gateway.md).
haproxy_requests_per_address: "{{ gateway_requests_per_address | default(0) | int }}"
haproxy_requests_per_credential: "{{ gateway_requests_per_credential | default(0) | int }}"
haproxy_rate_window_seconds: "{{ gateway_window_seconds | default(10) | int }}"
haproxy_rate_limit_mode: "{{ gateway_limit_mode | default('enforce') }}"
__rate_limits: >-
  {{ ([haproxy_requests_per_address, haproxy_requests_per_credential] + __tenants | map(attribute='requests') | list
      + __tenants | map(attribute='requests_per_credential') | list) | map('int') | max > 0 }}
haproxy_balancers: "{{ __members.balancer }}"
# The kit's probes come from the nodes of both sites. The owner of a VIP reaches it from that address.
haproxy_own_addresses: >-
  {{ (['127.0.0.1', '::1'] + ([] if __external_balancer else __vip_addresses) + __peer.vip_addresses
      + (__members.cluster + __peer.members.cluster) | map(attribute='address') | list) | unique
     if __rate_limits else [] }}

__verify_tokens: "{{ gateway_verify_tokens | default(false) | bool }}"
langflow_token_private_key: "{{ secret_langflow_token_key if __verify_tokens else '' }}"
haproxy_token_public_key: "{{ secret_langflow_token_key | token_public_key if __verify_tokens else '' }}"
