---
# Seven nodes share the host's CPUs, so they probe each other less often than the nodes of a real site.
etcd_heartbeat_interval_ms: 300
etcd_election_timeout_ms: 3000
fast_failover: false
health_agent_paces:
  haproxy: {interval: 1.0, timeout: 2.0, retry: 0.5, fall: 2, fall_timeout: 3, rise: 2}
  usable: {interval: 2.0, timeout: 2.0, retry: 1.0, fall: 2, fall_timeout: 3, rise: 2}
  peer: {interval: 1.0, timeout: 2.0, retry: 1.0, fall: 3, fall_timeout: 3, rise: 2}
  langflow: {interval: 5.0, timeout: 4.0, retry: 2.0, fall: 2, fall_timeout: 2, rise: 1}
  backend: {interval: 3.0, timeout: 2.0, retry: 1.0, fall: 2, fall_timeout: 2, rise: 1}
  share: {interval: 1.0, timeout: 1.5, retry: 0.25, fall: 2, fall_timeout: 2, rise: 2}
  burden: {interval: 10.0, timeout: 4.0, retry: 5.0, fall: 2, fall_timeout: 2, rise: 1}
health_agent_limits:
  {tick: 0.5, stall: 4.0, peer_view_age: 3.0, restart_grace: 3.0, dual_owner_grace: 4.0, yield_hold: 30.0, release_grace: 1.0, blind_grace: 12.0}
health_agent_watchdog_seconds: 10
health_agent_recycling: {after: 300.0, claim: 60.0, tries: 3, window: 86400.0}
