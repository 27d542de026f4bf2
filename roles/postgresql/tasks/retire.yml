---
# Run after every client has the new login. The previous roles remain without a password, for reuse by the next rotation.
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Revoke the previous PostgreSQL logins
  when: __postgresql_is_primary
  become: true
  become_user: postgres
  block:
    - name: Find PostgreSQL logins that are no longer configured
      community.postgresql.postgresql_query:
        query: >-
          SELECT DISTINCT login.rolname AS name FROM pg_roles login, pg_roles owner
          WHERE owner.rolname = ANY(string_to_array(%s, ',')) AND login.rolcanlogin AND NOT login.rolsuper
            AND pg_has_role(login.oid, owner.oid, 'MEMBER') AND NOT login.rolname = ANY(string_to_array(%s, ','))
        positional_args: ["{{ __postgresql_owners | join(',') }}", "{{ __postgresql_logins | join(',') }}"]
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres
      register: __postgresql_former
      check_mode: false

    - name: Disable the previous PostgreSQL logins
      community.postgresql.postgresql_query:
        query: 'ALTER ROLE "{{ item.name }}" NOLOGIN PASSWORD NULL'
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres
      loop: "{{ __postgresql_former.query_result | list }}"
      loop_control:
        label: "{{ item.name }}"

    # Sessions survive the removal of a password. Any that remain belong to clients that did not switch to the new login.
    - name: Terminate the sessions of the previous PostgreSQL logins
      community.postgresql.postgresql_query:
        query: SELECT count(pg_terminate_backend(pid)) AS ended FROM pg_stat_activity WHERE usename = %s
        positional_args: ["{{ item.name }}"]
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres
      loop: "{{ __postgresql_former.query_result | list }}"
      loop_control:
        label: "{{ item.name }}"
      when: not ansible_check_mode
