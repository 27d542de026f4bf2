---
# Required, with no default: schedule_name, schedule_description, schedule_calendar, schedule_command.

schedule_enabled: false
schedule_condition: []
schedule_random_delay_minutes: 0
schedule_limit_minutes: 30
schedule_user: root
schedule_directory: /
schedule_environment: {}
