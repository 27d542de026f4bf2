---
upgrade_yes: ""
# auto, or stop: everything stops although the schema would let the nodes change over one by one.
upgrade_way: auto
upgrade_accept: []
# Empty: all nodes. A name: this one alone, as a canary (playbooks/canary.yml).
upgrade_only_node: ""
# A bundle of its own; empty takes the one that `langflow-ha bundle build` makes of the version.
upgrade_bundle: ""
upgrade_inventory: ""
upgrade_databases: []
upgrade_backup_enabled: true
upgrade_backup_command: /usr/local/bin/langflow-ha-backup
upgrade_vip: ""
upgrade_dependent_units: []
upgrade_directory: /opt/langflow
upgrade_admin: /usr/local/lib/langflow-ha/langflow-admin
upgrade_nodes: []
upgrade_failed_nodes: []
upgrade_left_out: []
upgrade_restored: false
upgrade_stranded: false
upgrade_kept: false
