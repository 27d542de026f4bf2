---
argument_specs:
  main:
    short_description: Start or stop the receiver of overload alerts
    description:
      - Runs on the controller, which has the inventory, the vault password and the SSH keys for the nodes.
    options:
      overload_enabled:
        description: Add a prepared spare node when an overload alert fires.
        type: bool
        default: false
      overload_url:
        description: URL of the receiver for the monitoring nodes, as https://HOST:PORT/overload. HOST goes into the receiver's certificate.
        type: str
        default: ""
      overload_token:
        description: Token that authenticates Alertmanager, at least 24 characters. Keep it in the vault.
        type: str
        default: ""
      overload_user:
        description: Account on the controller that runs the playbook; it has the SSH keys and may write the inventory.
        type: str
        default: root
      overload_vault_password_file:
        description: Vault password file on the controller, readable by overload_user. Empty uses the setting in ansible.cfg.
        type: str
        default: ""
      overload_cooldown_minutes:
        description: Minimum number of minutes between two playbook runs.
        type: int
        default: 60
      overload_groups:
        description: Groups that a spare joins.
        type: list
        elements: str
        default: [cluster, langflow]
      overload_listen_address:
        description: Address that the receiver listens on.
        type: str
        default: "0.0.0.0"
      overload_pools:
        description: The site's pools of LangFlow nodes. A spare also joins the group of the pool that is full.
        type: list
        elements: str
        default: []
      overload_spares:
        description: Names of the spares, in the order in which they are added.
        type: list
        elements: str
        default: []
      overload_environment:
        description: Environment variables of the receiver and its playbook runs, such as the data directory of an installed kit.
        type: dict
        default: {}
      overload_directory:
        description: Directory for the receiver's configuration and certificate.
        type: path
        default: /etc/langflow-ha-overload
      overload_inventory:
        description: Directory of the inventory.
        type: path
        required: true
      overload_preflight:
        description: Read-only playbook that checks whether a spare can be added to the site.
        type: path
        required: true
      overload_playbook:
        description: Playbook that applies the inventory to the site.
        type: path
        required: true
      overload_command:
        description: Path of the langflow-ha command on the controller.
        type: path
        required: true
      overload_ca_certificate:
        description: Certificate of the site's CA, in PEM format.
        type: str
        required: true
      overload_ca_private_key:
        description: Private key of the site's CA, in PEM format.
        type: str
        required: true
      overload_no_log:
        description: Hide the tasks that handle a secret.
        type: bool
        default: true
