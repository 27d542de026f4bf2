---
# --- retention ---
retention_database_user: "{{ __database_login }}"
