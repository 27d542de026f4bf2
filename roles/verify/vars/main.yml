---
__verify_release: /opt/langflow/current
__verify_due: "{{ not ansible_check_mode and __verify_recorded.rc | default(1) != 0 }}"
