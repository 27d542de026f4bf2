---
- name: Let the connection pooler look up logins
  become: true
  become_user: postgres
  block:
    # Without a password, so only the system user of that name can log in, over the socket.
    - name: Create the PostgreSQL role of the pooler
      community.postgresql.postgresql_user:
        name: "{{ postgresql_pooler_user }}"
        role_attr_flags: LOGIN,NOSUPERUSER,NOCREATEDB,NOCREATEROLE,NOREPLICATION
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres

    - name: Look for the pooler's view of logins
      community.postgresql.postgresql_query:
        query: SELECT to_regclass('public.pooler_logins') IS NOT NULL AS present
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres
      register: __postgresql_pooler_view
      changed_when: false
      check_mode: false

    - name: Create the pooler's view of logins
      community.postgresql.postgresql_query:
        query: "{{ lookup('ansible.builtin.template', 'pooler.sql.j2') }}"
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
        login_db: postgres
      changed_when: true
      # In check mode the role may not be there yet.
      when: not __postgresql_pooler_view.query_result[0].present and not ansible_check_mode
