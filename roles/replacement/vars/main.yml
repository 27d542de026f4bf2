---
# Only current faults count. The "without …" findings are expected until the lost node is back.
__replacement_holes: >-
  {{ replacement_status.verdict.because | select('match', 'now: ') | map('regex_replace', '^now: ', '') | list }}
__replacement_summary: >-
  {{ replacement_node }} is deployed anew. Where its disk is empty, its old identity leaves etcd and a new one joins, its database is
  cloned from the others, Valkey follows the master, MinIO fills its drives; what is there stays as it is. On the other nodes nothing changes
  but what differs from the inventory.
