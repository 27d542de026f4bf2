---
- name: an external database needs no database nodes
  set: {external_database_host: db.example.org, external_database_ca_file: /pki/good.crt}
  groups: {postgresql: [], etcd: []}
  expect: []

- name: an external database with a port in its name, PgBouncer and database nodes
  set: {external_database_host: "db:5432", external_database_ca_file: /pki/good.crt, pgbouncer_enabled: true}
  groups: {postgresql: [n1, n2], etcd: []}
  expect:
    - message: "external_database_host = db:5432: cannot be used to connect to the external database"
      fix: use one host name or IPv4 address, without a port
    - message: >-
        pgbouncer_enabled = True: does not work with an external database: the kit's PgBouncer runs on its database
        nodes
      fix: remove it, or remove external_database_host
    - message: "group postgresql = n1, n2: a site with an external database runs neither Patroni nor etcd"
      fix: on a new site, empty the group; on a deployed one, remove external_database_host
