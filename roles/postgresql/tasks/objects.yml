---
# Patroni creates these users at bootstrap and never updates them. Open connections survive a password change.
- name: Set the passwords of the PostgreSQL superuser, replication and rewind users
  community.postgresql.postgresql_user:
    name: "{{ item.name }}"
    password: "{{ item.password }}"
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
    login_db: postgres
  environment: "{{ __postgresql_quietly }}"
  become: true
  become_user: postgres
  loop: "{{ __postgresql_own_users }}"
  loop_control:
    label: "{{ item.name }}"
  no_log: "{{ postgresql_no_log }}"

# A role without a password only owns objects, and its LOGIN attribute is left unchanged here.
- name: Create the PostgreSQL roles
  community.postgresql.postgresql_user:
    name: "{{ item.name }}"
    password: "{{ item.password or omit }}"
    role_attr_flags: "{{ 'LOGIN,' if item.password else '' }}NOSUPERUSER,NOCREATEDB,NOCREATEROLE,NOREPLICATION"
    conn_limit: "{{ item.connection_limit | default(omit) }}"
    configuration: "{{ item.configuration | default({}) | combine({'role': item.acts_as} if item.acts_as | default('') else {}) }}"
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
    login_db: postgres
  environment: "{{ __postgresql_quietly }}"
  become: true
  become_user: postgres
  loop: "{{ postgresql_roles }}"
  loop_control:
    label: "{{ item.name }}"
  no_log: "{{ postgresql_no_log }}"

- name: Grant the PostgreSQL role memberships for acts_as
  community.postgresql.postgresql_membership:
    groups: "{{ omit if __postgresql_has_memberships else [item.acts_as] }}"
    memberships: "{{ [{'groups': [item.acts_as], 'granted_by_any': true}] if __postgresql_has_memberships else omit }}"
    target_roles: ["{{ item.name }}"]
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
    login_db: postgres
  become: true
  become_user: postgres
  loop: "{{ postgresql_roles | selectattr('acts_as', 'defined') | selectattr('acts_as') }}"
  loop_control:
    label: "{{ item.name }} as {{ item.acts_as }}"
  no_log: "{{ postgresql_no_log }}"
  # In check mode the role may not be there yet.
  when: not ansible_check_mode

- name: Create the PostgreSQL objects of the connection pooler
  ansible.builtin.include_tasks: pooler.yml
  when: postgresql_pooler_user | length > 0

- name: Create the PostgreSQL databases
  community.postgresql.postgresql_db:
    name: "{{ item.name }}"
    owner: "{{ item.owner }}"
    encoding: UTF8
    template: template0
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
  become: true
  become_user: postgres
  loop: "{{ postgresql_databases }}"
  register: __postgresql_created
  loop_control:
    label: "{{ item.name }}"

- name: Close the private PostgreSQL databases to other roles
  community.postgresql.postgresql_privs:
    type: database
    objs: "{{ item.name }}"
    roles: PUBLIC
    privs: ALL
    state: absent
    login_db: postgres
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
  become: true
  become_user: postgres
  loop: "{{ postgresql_databases | selectattr('private', 'defined') | selectattr('private') }}"
  loop_control:
    label: "{{ item.name }}"
  # In check mode the database may not be there yet.
  when: not ansible_check_mode

# pgvector is not a trusted extension, so the database's owner cannot create it. So the superuser works in an
# application's database here. search_path is forced to pg_catalog, whatever the owner has set, so that the superuser never runs functions
# or operators that the owner created.
- name: Create the PostgreSQL extensions
  community.postgresql.postgresql_ext:
    name: "{{ item.1 }}"
    schema: public
    login_db: "{{ item.0.name }}"
    login_unix_socket: /var/run/postgresql
    login_user: "{{ postgresql_superuser_name }}"
  environment:
    PGOPTIONS: -c search_path=pg_catalog {{ __postgresql_commit }}
  become: true
  become_user: postgres
  loop: "{{ postgresql_databases | subelements('extensions', skip_missing=true) | rejectattr('0.name', 'in', __postgresql_planned) }}"
  vars:
    __postgresql_planned: "{{ __postgresql_created.results | select('changed') | map(attribute='item.name') if ansible_check_mode else [] }}"
  loop_control:
    label: "{{ item.1 }} in {{ item.0.name }}"
