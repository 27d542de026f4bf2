---
__alertmanager_host: "{{ alertmanager_address | url_host }}"
# The salt must differ between passwords and stay the same between runs. It is not secret.
__alertmanager_salt: "$2b$10${{ ((alertmanager_site ~ alertmanager_node_name ~ 'alertmanager') | hash('sha256'))[:21] }}u"
__alertmanager_config: /etc/prometheus/alertmanager.yml
__alertmanager_amtool:
  - amtool
  - --alertmanager.url=https://{{ __alertmanager_host }}:{{ alertmanager_port }}
  - --http.config.file=/etc/prometheus/amtool-http.yml
  - --timeout=10s
# Select by msg, because the result for an unreachable node has no other field.
__alertmanager_refused: >-
  {{ ([__alertmanager_silences] + __alertmanager_response.results | default([__alertmanager_response]))
     | rejectattr('skipped', 'defined') | selectattr('msg', 'defined') | selectattr('msg') }}
__alertmanager_why: "{{ (__alertmanager_refused | map(attribute='stderr', default='') + __alertmanager_refused | map(attribute='msg')) | select | first }}"
