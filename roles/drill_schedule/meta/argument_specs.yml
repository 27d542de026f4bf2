---
argument_specs:
  main:
    short_description: Run a low-risk drill every month in a maintenance window
    options:
      drill_schedule_enabled:
        description: Whether the timer runs. Turning it off stops the timer and leaves the units.
        type: bool
        default: false
      drill_schedule_drill:
        description: The drill to run. Only drills from which systemd recovers within a second are allowed.
        type: str
        choices: [none, haproxy-kill, keepalived-kill, langflow-kill]
        default: haproxy-kill
      drill_schedule_repeat:
        description: Repetitions in each run.
        type: int
        default: 1
      drill_schedule_calendar:
        description: When the maintenance window opens, as systemd's OnCalendar. The default is the first Sunday of a month.
        type: str
        default: Sun *-*-01..07 03:00:00
      drill_schedule_window_minutes:
        description: Length of the window. A drill that could not finish within it is skipped.
        type: int
        default: 120
      drill_schedule_random_delay_minutes:
        description: Maximum random delay between the start of the window and the start of the drill.
        type: int
        default: 60
      drill_schedule_limit_minutes:
        description: Time limit of one run. When it expires, the drill is stopped and reverts its fault.
        type: int
        default: 30
      drill_schedule_site:
        description: Site name, used in the unit names.
        type: str
        required: true
      drill_schedule_vip:
        description: Virtual IPv4 address of the site, without a prefix length; it confirms a production site.
        type: str
        required: true
      drill_schedule_paired:
        description: Whether the site is one of two. The drill is then skipped while the site is not the writing one.
        type: bool
        default: false
      drill_schedule_inventory:
        description: Inventory of the site.
        type: path
        required: true
      drill_schedule_command:
        description: The command `langflow-ha` on the controller.
        type: path
        required: true
      drill_schedule_environment:
        description: Environment variables of the command, such as the data directory of an installed kit.
        type: dict
        default: {}
      drill_schedule_user:
        description: Account that has the SSH key of the nodes and owns the records.
        type: str
        default: root
      drill_schedule_vault_password_file:
        description: File with the vault's password, readable by the account. It has to be set if the inventory has a vault.
        type: str
        default: ""
      drill_schedule_textfile_directory:
        description: >-
          Directory of the textfile collector of a node exporter on the controller, writable by the account. Empty
          means that no metric is written.
        type: str
        default: ""
