---
argument_specs:
  main:
    short_description: Checks whether new secrets can be deployed to the nodes now
    description:
      - Runs on the controller and changes nothing.
    options: &options
      rotate_secrets_former:
        description: Names of the variables that contain a previous secret. They end in C(_former).
        type: list
        elements: str
        default: []
      rotate_secrets_pauses:
        description: Variables whose rotation interrupts service, each with a description of the interruption.
        type: dict
        default: {}
      rotate_secrets_elsewhere:
        description: Variables that a separate playbook rotates. This role refuses them.
        type: list
        elements: str
        default: []
      rotate_secrets_accept:
        description: >-
          Failed checks to override: health (the cluster cannot fail over now), pause (users will notice an interruption), peer (the other site of
          a pair is lost and cannot get the new secrets).
        type: list
        elements: str
        default: []
      rotate_secrets_status:
        description: Current output of C(langflow-ha status --json).
        type: dict
        required: true
      rotate_secrets_command:
        description: The kit's command on the controller.
        type: str
        required: true
      rotate_secrets_inventory:
        description: Inventory directory that contains the vault.
        type: str
        required: true
  forget:
    short_description: Remove the previous secrets from the vault once no node accepts them
    options: *options
