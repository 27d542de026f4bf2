---
# Current faults of the remaining nodes. A missing VIP owner, primary or master is not one, because the node to remove may have that role.
__removal_holes: "{{ removal_status.verdict.because | select('match', 'now: ') | map('regex_replace', '^now: ', '') | list }}"
__removal_summary: >-
  {{ removal_nodes | join(', ') }} will be removed permanently. It is drained, its leader roles move to other nodes, and it leaves etcd,
  Patroni, Sentinel and every member list. The other nodes are updated from the inventory. Its data stays on it, except for etcd's.
# Active unit → group for the play that drains the service or switches it over.
__removal_duties:
  langflow.service: removal_langflow
  patroni.service: removal_postgresql
  valkey-server.service: removal_valkey
  redis-server.service: removal_valkey
