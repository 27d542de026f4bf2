---
# Run before the database's clients are stopped: a swap that fails later would leave them stopped.
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Check that the two databases can be swapped
  when: __postgresql_is_primary
  block:
    - name: Read the names of all databases
      community.postgresql.postgresql_query:
        query: SELECT datname FROM pg_database
        login_db: postgres
        login_unix_socket: /var/run/postgresql
        login_user: "{{ postgresql_superuser_name }}"
      become: true
      become_user: postgres
      register: __postgresql_there
      check_mode: false

    - name: Check that the replacement database exists and the name for the old database is free
      ansible.builtin.assert:
        that:
          - postgresql_exchange.new in __postgresql_names
          - postgresql_exchange.aside not in __postgresql_names
        fail_msg: >-
          The swap needs a database {{ postgresql_exchange.new }}, which becomes {{ postgresql_exchange.name }}. No database may be called
          {{ postgresql_exchange.aside }} yet, because nothing is overwritten. {{ inventory_hostname }} has {{ __postgresql_names | join(', ') }}:
          rename or drop the conflicting database. Nothing was stopped.
        quiet: true
      vars:
        __postgresql_names: "{{ __postgresql_there.query_result | map(attribute='datname') }}"
