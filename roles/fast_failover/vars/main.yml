---
__fast_failover_code: "{{ __node_daemon_code }}"
