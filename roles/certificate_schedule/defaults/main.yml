---
certificate_schedule_enabled: false
certificate_schedule_calendar: Tue 10:00
certificate_schedule_user: root
certificate_schedule_vault_password_file: ""
certificate_schedule_environment: {}
