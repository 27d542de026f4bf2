---
argument_specs:
  main:
    short_description: Fail unless the node was last deployed in full with these settings
    options: &options
      shared_settings_values:
        description: Settings that several components must agree on, by a name for error messages. No secret in clear text.
        type: dict
        required: true
      shared_settings_file:
        description: Where the node keeps the settings of its last full deployment.
        type: str
        default: /etc/langflow-ha/shared-settings.json
  record:
    short_description: Record the settings at the end of a full deployment
    options: *options
  update:
    short_description: Record one setting after a playbook has deployed it to every component
    options:
      <<: *options
      shared_settings_deployed:
        description: Name of the setting in shared_settings_values.
        type: str
        required: true
