---
# --- retention ---
retention_database_user: "{{ __database_login }}"
retention_tenants: "{{ __tenants }}"
