---
__log_shipper_code: "{{ __node_daemon_code }}"
