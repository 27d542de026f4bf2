---
__keepalived_vip_address: "{{ keepalived_vip_ipv4 | split('/') | first }}"
