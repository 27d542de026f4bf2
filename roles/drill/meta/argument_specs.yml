---
argument_specs:
  main:
    short_description: Run drills from the controller and report the results
    options:
      drill_ids:
        description: >-
          Drills to run, as named by `langflow-ha drill list`. Separate them with commas on the command line. Empty means the drills of `drill_profile`.
        type: list
        elements: str
        default: []
      drill_profile:
        description: Set of drills to run if `drill_ids` is empty.
        type: str
        choices: [short, full]
        default: short
      drill_repeat:
        description: Repetitions of each drill. 0 uses the catalogue's number.
        type: int
        default: 1
      drill_yes_production:
        description: >-
          Site name or virtual IPv4 address that confirms a run on a production site, because the playbook cannot prompt. The default site name,
          langflow, is not accepted.
        type: str
        default: ""
      drill_inventory:
        description: Inventory of the site to test.
        type: path
        required: true
      drill_command:
        description: The command `langflow-ha` on the controller.
        type: path
        required: true
      drill_vault_password_file:
        description: Vault password file on the controller. Empty means the file set in the environment.
        type: str
        default: ""
