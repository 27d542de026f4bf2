---
# database, files, all (both) or flow.
restore_what: ""
# Where the recovery of the database stops: default (the end of the archive), immediate (the end of the backup itself), time, xid or name.
restore_type: default
restore_target: ""
# A specific backup or snapshot (`langflow-ha backup list`). Empty: the newest suitable one.
restore_backup: ""
# A specific database timeline. Empty: the one that was active at the time restore_target, or the newest for the other types.
restore_timeline: ""
# For files and flow: the time to go back to. Empty: that of the restored database when restoring all, else the newest state.
restore_at: ""
restore_flow_id: ""
# The name of the site, to skip the confirmation prompt.
restore_confirm: ""
restore_site_name: langflow
restore_command: /usr/local/bin/langflow-ha-backup
restore_patroni_url: ""
restore_scope: langflow
restore_data_dir: ""
restore_tls_ca_file: /etc/langflow-ha/tls/ca.crt
restore_spool_directory: /var/lib/postgresql/pgbackrest-spool
restore_application_unit: langflow.service
restore_tenant_names: []
restore_tenant_units: []
restore_application_nodes: []
restore_wait_seconds: 600
restore_database_port: 5432
restore_instances: []
restore_no_log: true
