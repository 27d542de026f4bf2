---
argument_specs:
  main:
    short_description: Runs a command on the controller by a systemd timer
    description:
      - Shared by the roles that schedule a job. Those roles set these variables, and operators set the variables of those roles.
    options:
      schedule_name:
        description: Name of the service and the timer, without the suffix.
        type: str
        required: true
      schedule_description:
        description: Description of the systemd units.
        type: str
        required: true
      schedule_enabled:
        description: Whether the timer runs. Disabling it stops the timer and keeps the units.
        type: bool
        default: false
      schedule_calendar:
        description: Schedule, as a systemd OnCalendar expression.
        type: str
        required: true
      schedule_random_delay_minutes:
        description: Maximum random delay after the scheduled time, in minutes.
        type: int
        default: 0
      schedule_condition:
        description: Program and arguments for systemd's ExecCondition, which decides whether a run starts. Empty means always run.
        type: list
        elements: str
        default: []
      schedule_command:
        description: Program and arguments, each passed verbatim.
        type: list
        elements: str
        required: true
      schedule_limit_minutes:
        description: Timeout of one run, in minutes. The command is then signalled to stop.
        type: int
        default: 30
      schedule_user:
        description: User that runs the command.
        type: str
        default: root
      schedule_environment:
        description: Environment variables of the command.
        type: dict
        default: {}
      schedule_directory:
        description: Working directory of the command.
        type: path
        default: /
