---
__switchover_holders:
  vip: "{{ switchover_status.summary.vip_owners }}"
  primary: "{{ switchover_status.summary.postgresql_primaries + switchover_status.summary.standby_leaders | default([]) }}"
  master: "{{ switchover_status.summary.valkey_masters }}"
__switchover_from: "{{ __switchover_holders[switchover_what] | default([]) }}"
