---
# Both renames are in one transaction, so the name always refers to either the old or the new database.
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

# A database with open connections cannot be renamed. Its clients are stopped, so any remaining sessions can be terminated.
- name: Swap the live database with the replacement
  community.postgresql.postgresql_query:
    query: |-
      SELECT pg_terminate_backend(pid) FROM pg_stat_activity
        WHERE datname IN ('{{ postgresql_exchange.name }}', '{{ postgresql_exchange.new }}');
      ALTER DATABASE "{{ postgresql_exchange.name }}" RENAME TO "{{ postgresql_exchange.aside }}";
      ALTER DATABASE "{{ postgresql_exchange.new }}" RENAME TO "{{ postgresql_exchange.name }}";
      COMMENT ON DATABASE "{{ postgresql_exchange.name }}" IS NULL;
    login_db: postgres
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
  become: true
  become_user: postgres
  register: __postgresql_exchanged
  until: __postgresql_exchanged is success
  retries: 5
  delay: 1
  when: __postgresql_is_primary and not ansible_check_mode
