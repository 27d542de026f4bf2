---
argument_specs:
  main:
    short_description: Compare LangFlow's flows with Git on a schedule
    options:
      flows_schedule_enabled:
        description: Whether the timer runs. Turning it off stops the timer and leaves the units.
        type: bool
        default: false
      flows_schedule_calendar:
        description: Schedule in systemd's OnCalendar syntax. It must run at least once a day, or LangflowFlowsUnwatched fires.
        type: str
        default: hourly
      flows_schedule_site:
        description: Site name, used in the unit names.
        type: str
        required: true
      flows_schedule_repository:
        description: Absolute path of the Git work tree with the flows.
        type: str
        required: true
      flows_schedule_inventory:
        description: Inventory of the site.
        type: path
        required: true
      flows_schedule_playbook:
        description: The playbook that runs the comparison.
        type: path
        required: true
      flows_schedule_command:
        description: The command `ansible-playbook` on the controller.
        type: path
        required: true
      flows_schedule_user:
        description: Account that has the SSH key of the nodes and the repository.
        type: str
        default: root
      flows_schedule_vault_password_file:
        description: File with the vault's password, readable by the account. It has to be set if the inventory has a vault.
        type: str
        default: ""
