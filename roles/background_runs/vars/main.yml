---
__background_runs_code: "{{ __node_daemon_code }}"
