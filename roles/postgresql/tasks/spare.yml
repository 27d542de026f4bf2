---
# Creates an empty database beside the live one, with the same owner. An existing database is dropped if its comment marks it
# as left over from an unfinished operation. The caller must check beforehand that this is safe.
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Recreate the spare database
  when: __postgresql_is_primary and not ansible_check_mode
  become: true
  become_user: postgres
  block:
    - name: Read the comment of the spare database
      community.postgresql.postgresql_query:
        query: SELECT shobj_description(oid, 'pg_database') AS comment FROM pg_database WHERE datname = %s
        positional_args: ["{{ postgresql_spare_database.name }}"]
        login_db: postgres
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
      register: __postgresql_spare

    - name: Refuse to drop a database that is not marked as spare
      ansible.builtin.assert:
        that: __postgresql_spare.query_result | selectattr('comment', 'ne', postgresql_spare_database.comment) | length == 0
        fail_msg: >-
          The database {{ postgresql_spare_database.name }} exists but does not have the comment "{{ postgresql_spare_database.comment }}", so the
          kit does not overwrite it. Rename or drop it first.
        quiet: true

    - name: Drop the spare database of the previous attempt
      community.postgresql.postgresql_db:
        name: "{{ postgresql_spare_database.name }}"
        state: absent
        force: true
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"

    - name: Create the spare database
      community.postgresql.postgresql_db:
        name: "{{ postgresql_spare_database.name }}"
        owner: "{{ postgresql_spare_database.owner }}"
        comment: "{{ postgresql_spare_database.comment }}"
        encoding: UTF8
        template: template0
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
