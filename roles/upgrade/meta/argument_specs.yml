---
argument_specs:
  main:
    short_description: Decides how LangFlow gets to another version, and keeps the way back
    description:
      - >-
        Runs on the LangFlow nodes. The entry C(main) looks, judges and asks, and changes nothing: the nodes are in the groups
        C(upgrade_roll_first), C(upgrade_roll_last) or C(upgrade_stop) after it. playbooks/upgrade.yml has the order of the rest.
    options: &options
      upgrade_site:
        description: Name of the site.
        type: str
        required: true
      upgrade_yes:
        description: Name of the site, to go on without being asked.
        type: str
        default: ""
      upgrade_version:
        description: Version of LangFlow that the nodes shall have.
        type: str
        required: true
      upgrade_way:
        description: >-
          Whether the migrations decide how it is done (auto), or everything stops in any case (stop): a failure then restores the
          database by itself.
        type: str
        choices: [auto, stop]
        default: auto
      upgrade_only_node:
        description: >-
          The one node that gets the version now, as a canary beside the others; empty for all. Refused where the database would
          have to be migrated, for then neither this node could go back nor another one start.
        type: str
        default: ""
      upgrade_accept:
        description: >-
          Findings that are known and taken, by the name in brackets: health (the cluster cannot fail over now), backup (none that
          is young enough), langflow (its own migration-preflight).
        type: list
        elements: str
        default: []
      upgrade_command:
        description: The command C(langflow-ha) on the controller.
        type: path
        required: true
      upgrade_status:
        description: What C(langflow-ha status --json) says now.
        type: dict
        required: true
      upgrade_inventory:
        type: str
        default: ""
        description: Inventory of a site with packages of its own, whose lock names the bundle. Empty for stock LangFlow.
      upgrade_bundle:
        description: Bundle on the controller; empty takes the one of this version that C(langflow-ha bundle build) makes.
        type: str
        default: ""
      upgrade_databases:
        description: Names of the database nodes. One of them writes the restore point.
        type: list
        elements: str
        default: []
      upgrade_backup_enabled:
        description: Whether the site makes backups. Without them there is no way back over a migration.
        type: bool
        default: true
      upgrade_backup_command:
        description: The command on the database nodes that writes a restore point.
        type: path
        default: /usr/local/bin/langflow-ha-backup
      upgrade_vip:
        description: Virtual address; who holds it changes over last. Empty for none.
        type: str
        default: ""
      upgrade_dependent_units:
        description: Units that use LangFlow's Python environment, restarted after the change.
        type: list
        elements: str
        default: []
      upgrade_directory:
        description: Where LangFlow's releases, the link to the current one and the record of the last upgrade are.
        type: path
        default: /opt/langflow
      upgrade_nodes:
        description: Names of all LangFlow nodes. A run that leaves one out is refused, unless that does not answer.
        type: list
        elements: str
        default: []
      upgrade_admin:
        description: The command that runs LangFlow's own commands.
        type: path
        default: /usr/local/lib/langflow-ha/langflow-admin
  old_flows:
    short_description: Have the new release judge the flows in Git, before it runs
    options:
      upgrade_version:
        description: Version of LangFlow that the nodes shall have.
        type: str
        required: true
      upgrade_directory:
        description: Where LangFlow's releases are.
        type: path
        default: /opt/langflow
  reach:
    short_description: Name the nodes that do not answer, and how to go on without them
  undo:
    short_description: Decide how the nodes get back to the version before the last upgrade, and ask
    options: *options
  point:
    short_description: Write a restore point, and the record that the way back is found by
    options: *options
  may_return:
    short_description: See whether the release before may start on the schema as it is now
    options: *options
  settle:
    short_description: Restart what uses LangFlow's Python environment
    options: *options
  failed:
    short_description: Remember why a step failed, so that the plays after it go back
    options: *options
  tell:
    short_description: Say how it ended; fails when the version was not accepted
    options:
      upgrade_version:
        description: Version of LangFlow that the nodes shall have.
        type: str
        required: true
      upgrade_failed_nodes:
        description: Nodes on which a step failed.
        type: list
        elements: str
        default: []
      upgrade_left_out:
        description: Nodes that are stopped and out of traffic, for the version before does not know the schema.
        type: list
        elements: str
        default: []
      upgrade_restored:
        description: Whether the database was restored to the restore point.
        type: bool
        default: false
      upgrade_stranded:
        description: Whether the database is migrated and nothing can be restored.
        type: bool
        default: false
      upgrade_kept:
        description: Whether the nodes that were not lost serve with the new version.
        type: bool
        default: false
