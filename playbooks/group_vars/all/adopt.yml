---
# --- adoption from PostgreSQL: the dump is restored on the primary ---
adopt_database_hosts: "{{ groups['postgresql'] | default([]) }}"
adopt_database_user: "{{ __database_login }}"
