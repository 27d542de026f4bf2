---
__keepalived_vip_address: "{{ keepalived_vip_ipv4 | split('/') | first }}"
__keepalived_handover: /usr/local/libexec/langflow-ha-vip-handover
__keepalived_other_hosts: "{{ keepalived_hosts | reject('equalto', inventory_hostname) | list }}"
__keepalived_holds: "{{ __keepalived_hold.rc | default(1) == 0 and __keepalived_hold.stdout != '{}' }}"
# An unreachable balancer has no exit code, and is not expected to take the VIP.
__keepalived_forwarders: "{{ __keepalived_forward.results | default([]) | selectattr('rc', 'defined') | list }}"
__keepalived_refusals: >-
  {{ ([__keepalived_hold, __keepalived_probe] + __keepalived_forwarders)
     | selectattr('rc', 'defined') | selectattr('rc') | map(attribute='stderr', default='')
     | map('default', 'a balancer lacks the handover command, which site.yml installs', true) | unique }}
