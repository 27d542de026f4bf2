---
argument_specs:
  main:
    short_description: Renew node certificates on a schedule
    options:
      certificate_schedule_enabled:
        description: Whether the timer runs. Turning it off stops the timer and leaves the units.
        type: bool
        default: false
      certificate_schedule_calendar:
        description: Schedule in systemd's OnCalendar syntax. A run changes nothing until a certificate has passed half of its life.
        type: str
        default: Tue 10:00
      certificate_schedule_site:
        description: Site name, used in the unit names.
        type: str
        required: true
      certificate_schedule_inventory:
        description: Inventory of the site.
        type: path
        required: true
      certificate_schedule_playbook:
        description: The playbook that renews the certificates.
        type: path
        required: true
      certificate_schedule_command:
        description: The command `ansible-playbook` on the controller.
        type: path
        required: true
      certificate_schedule_environment:
        description: Environment variables of the command, such as the data directory of an installed kit.
        type: dict
        default: {}
      certificate_schedule_user:
        description: Account that has the SSH key of the nodes.
        type: str
        default: root
      certificate_schedule_vault_password_file:
        description: File with the vault's password, readable by the account. Empty means the file set in ansible.cfg.
        type: str
        default: ""
