---
__exporters_host: "{{ exporters_address | url_host }}"
__exporters_wanted: >-
  {{ (['postgres'] if exporters_postgresql_enabled else []) + (['redis'] if exporters_valkey_enabled else [])
     + (['blackbox'] if exporters_probe_enabled else []) }}
