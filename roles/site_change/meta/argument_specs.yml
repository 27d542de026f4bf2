---
argument_specs:
  main:
    short_description: Switch over, fail over or rejoin one of two sites
    options:
      site_change_action:
        description: A subcommand of `langflow-ha sites`. Each playbook sets it.
        type: str
        default: ""
      site_change_command:
        description: Path of `langflow-ha`.
        type: str
        required: true
      site_change_inventory:
        description: The inventory of the site that the action is about.
        type: str
        required: true
      site_change_confirmed:
        description: The site name that replaces the prompt.
        type: str
        default: ""
