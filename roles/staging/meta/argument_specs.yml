---
argument_specs:
  main:
    short_description: Loads another site's newest backup beside this site's databases, after a confirmation
    options: &options
      staging_source:
        type: str
        default: ""
        description: Production's inventory directory.
      staging_source_vault_password_file:
        type: str
        default: ""
        description: File with the password of production's vault. Empty means that of this site.
      staging_confirm:
        type: str
        default: ""
        description: Name of the staging site, to skip the confirmation prompt.
      staging_site_name:
        type: str
        default: langflow
        description: Name of the site that has to be typed.
      staging_inventory:
        type: str
        default: ""
        description: This site's inventory directory.
      staging_node_name:
        type: str
        default: ""
        description: This node's member name.
      staging_command:
        type: str
        default: langflow-ha
        description: The kit's command on the controller.
      staging_patroni_url:
        type: str
        default: ""
        description: This node's own Patroni REST API.
      staging_tls_ca_file:
        type: str
        default: /etc/langflow-ha/tls/ca.crt
        description: CA of the nodes.
      staging_superuser:
        type: str
        default: admin
        description: Name of the default instance's administrator.
      staging_instances:
        type: list
        elements: str
        default: []
        description: The LangFlows whose administrators this node resets, by tenant. The default instance has an empty name.
  swap:
    short_description: Replace the databases with the loaded ones, and keep the old ones
    options: *options
  administrators:
    short_description: Give the administrators the passwords of this site's vault
    options: *options
