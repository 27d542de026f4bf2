---
# Only current faults count. The "without …" findings are expected until the lost node is back.
__replacement_holes: >-
  {{ replacement_status.verdict.because | select('match', 'now: ') | map('regex_replace', '^now: ', '') | list }}
__replacement_summary: >-
  {{ replacement_node }} will be deployed again. If its disk is empty, it joins etcd with a new identity in place of the old one, its database is
  cloned from the other nodes, Valkey replicates from the master, and MinIO heals its drives. Existing data is kept. The other nodes change only
  where they differ from the inventory.
