---
drill_schedule_enabled: false
drill_schedule_drill: haproxy-kill
drill_schedule_repeat: 1
drill_schedule_calendar: Sun *-*-01..07 03:00:00
drill_schedule_window_minutes: 120
drill_schedule_random_delay_minutes: 60
drill_schedule_limit_minutes: 30
drill_schedule_user: root
drill_schedule_vault_password_file: ""
drill_schedule_textfile_directory: ""
drill_schedule_paired: false
drill_schedule_environment: {}
