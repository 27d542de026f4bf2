---
uid: langflow-drills
title: LangFlow · drills
# All nodes export the same results, except a node that was down during the last drill.
since: now-90d
rows:
  - title: Last run of each drill
    panels:
      - title: Result (1 = passed)
        kind: table
        empty: no drill was run yet
        queries: {passed: 'min by (drill) (langflow_ha_drill_success)'}
      - title: Start time
        kind: table
        unit: dateTimeAsIso
        empty: no drill was run yet
        queries: {when: '1000 * max by (drill) (langflow_ha_drill_last_run_timestamp_seconds)'}
  - title: History
    panels:
      - {title: Measured time, unit: s, empty: no drill with a time budget was run yet, queries: {"{{drill}}": max by (drill) (langflow_ha_drill_measured_seconds)}}
      - {title: Share of the time budget used, unit: percentunit, empty: no drill with a time budget was run yet, queries: {"{{drill}}": max by (drill) (langflow_ha_drill_measured_seconds / langflow_ha_drill_budget_seconds)}}
      - {title: Acknowledged writes lost, empty: no drill was run yet, queries: {"{{drill}}": max by (drill) (langflow_ha_drill_lost_writes)}}
