---
argument_specs:
  main:
    short_description: Plans a restore and asks for confirmation; each step is a separate entry point
    options: &options
      restore_what:
        type: str
        default: ""
        description: >-
          What to restore: database, files, all (both) or flow.
      restore_type:
        type: str
        default: default
        choices: [default, immediate, time, xid, name]
        description: >-
          Where database recovery stops: at the end of the archive (default), at the end of the backup (immediate), or at C(restore_target).
      restore_target:
        type: str
        default: ""
        description: Time with its offset from UTC, transaction id, or name of a restore point.
      restore_backup:
        type: str
        default: ""
        description: A specific backup or snapshot. Empty means the newest suitable one.
      restore_timeline:
        type: str
        default: ""
        description: >-
          Number of a specific database timeline. Each failover and each restore starts a new one. Empty means the timeline that was active at the
          time C(restore_target), or the newest for the other types.
      restore_at:
        type: str
        default: ""
        description: >-
          For files and flow, the time to go back to (with its UTC offset). Empty means the time of the restored database if C(restore_what) is all,
          and otherwise the newest state in the backups.
      restore_flow_id:
        type: str
        default: ""
        description: Id of the flow, with C(restore_what) flow.
      restore_confirm:
        type: str
        default: ""
        description: Name of the site, to skip the confirmation prompt.
      restore_site_name:
        type: str
        default: langflow
        description: Name of the site that has to be typed.
      restore_command:
        type: str
        default: /usr/local/bin/langflow-ha-backup
        description: Path of the backup tool on the nodes.
      restore_patroni_url:
        type: str
        default: ""
        description: This node's own Patroni REST API.
      restore_scope:
        type: str
        default: langflow
        description: Name of the Patroni cluster.
      restore_data_dir:
        type: str
        default: ""
        description: Data directory of PostgreSQL.
      restore_tls_ca_file:
        type: str
        default: /etc/langflow-ha/tls/ca.crt
        description: CA of the nodes.
      restore_spool_directory:
        type: str
        default: /var/lib/postgresql/pgbackrest-spool
        description: Spool directory of pgBackRest.
      restore_application_unit:
        type: str
        default: langflow.service
        description: Unit that uses the database.
      restore_database_port:
        type: int
        default: 5432
        description: Port of the local PostgreSQL.
      restore_instances:
        type: list
        elements: dict
        default: []
        description: Each LangFlow's tenant name (empty for the default instance), database and database role.
      restore_no_log:
        type: bool
        default: true
        description: Hide the tasks that handle password hashes.
      restore_tenant_names:
        type: list
        elements: str
        default: []
        description: The site's tenants.
      restore_tenant_units:
        type: list
        elements: str
        default: []
        description: Units of the tenants on this node, which use the database too.
      restore_application_nodes:
        type: list
        elements: str
        default: []
        description: LangFlow nodes. The restore test prefers a standby among them, because LangFlow's integrity check runs only there.
      restore_wait_seconds:
        type: int
        default: 600
        description: How long to wait for PostgreSQL to stop or start. Restoring and cloning the data have no time limit.
  reach:
    short_description: Check that all nodes are reachable before anything is stopped
    options: *options
  foresee:
    short_description: Check that the restore is possible before a playbook stops LangFlow
    options: *options
  stage:
    short_description: Restore the database beside the running one
    options: *options
  fits:
    short_description: Check that the staged database can still replace the current one
    options: *options
  stop_application:
    short_description: Stop the application that uses the database
    options: *options
  read_access:
    short_description: Read what has been revoked in the databases that are about to be replaced
    options: *options
  carry_access:
    short_description: Revoke the same in the restored databases
    options: *options
  forget_access:
    short_description: Remove the node's copy of what was revoked
    options: *options
  stop_database:
    short_description: Stop Patroni and its server
    options: *options
  swap:
    short_description: Replace the data directory with the restored one, and keep the old one
    options: *options
  choose_tenant:
    short_description: Limit the restore to the tenant that the variable C(tenant) names
    options: *options
  swap_tenant:
    short_description: Replace a tenant's databases with the staged ones, and keep the old ones
    options: *options
  aside:
    short_description: Move the data directory aside on a member that will clone the restored database
    options: *options
  bootstrap:
    short_description: Bootstrap a one-member Patroni cluster from the restored data directory
    options: *options
  join:
    short_description: Start Patroni on the other members, which clone the restored one
    options: *options
  cloned:
    short_description: Wait until a member has cloned the restored one
    options: *options
  save:
    short_description: Make a full backup of the restored database
    options: *options
  files:
    short_description: Restore LangFlow's files
    options: *options
  missing:
    short_description: Name the rows whose files are missing
    options: *options
  flow:
    short_description: Restore one flow
    options: *options
  prove:
    short_description: Restore the newest backup on a standby and compare it with the primary
    options: *options
