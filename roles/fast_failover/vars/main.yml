---
__fast_failover_fences: "{{ fast_failover_fence | bool and fast_failover_has_database }}"
