---
# Current faults of the remaining nodes. A missing VIP owner, primary or master is not one, because the node to remove may have that role.
__removal_holes: "{{ removal_status.verdict.because | select('match', 'now: ') | map('regex_replace', '^now: ', '') | list }}"
__removal_summary: >-
  {{ removal_nodes | join(', ') }} leaves for good: out of traffic, its duties go to others, then out of etcd, Patroni, Sentinel and every list
  of members; the others are brought in line with the inventory. Its data stays on it, but for etcd's.
# Active unit → group for the play that drains the service or switches it over.
__removal_duties:
  langflow.service: removal_langflow
  patroni.service: removal_postgresql
  valkey-server.service: removal_valkey
  redis-server.service: removal_valkey
