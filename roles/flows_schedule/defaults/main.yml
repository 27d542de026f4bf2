---
flows_schedule_enabled: false
# At least once a day: LangflowFlowsUnwatched fires after 26 hours without a comparison.
flows_schedule_calendar: hourly
flows_schedule_user: root
flows_schedule_vault_password_file: ""
