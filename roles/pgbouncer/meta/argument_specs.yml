---
argument_specs:
  main:
    short_description: PgBouncer in session mode in front of this node's PostgreSQL
    options:
      pgbouncer_serves:
        type: bool
        default: true
        description: Whether PgBouncer runs on this node. A node that is only a client gets nothing but the local fact.
      pgbouncer_address:
        type: str
        required: true
        description: This node's address, on which PgBouncer and PostgreSQL listen.
      pgbouncer_port:
        type: int
        default: 6432
        description: Port of PgBouncer.
      pgbouncer_postgresql_port:
        type: int
        default: 5432
        description: Port of PostgreSQL.
      pgbouncer_user:
        type: str
        default: langflow-ha-pooler
        description: System user of PgBouncer, and the PostgreSQL role that looks up logins.
      pgbouncer_client_networks:
        type: list
        elements: str
        required: true
        description: Networks (CIDR) that may log in.
      pgbouncer_pools:
        type: list
        elements: dict
        required: true
        description: The pools. Each login has its own connections in a pool.
        options:
          name:
            type: str
            required: true
            description: Database name that clients ask for.
          database:
            type: str
            description: Database in PostgreSQL, if its name differs.
          size:
            type: int
            required: true
            description: Maximum number of connections to PostgreSQL.
      pgbouncer_wait_seconds:
        type: int
        default: 10
        description: Seconds that a session waits for a connection of a full pool before it fails.
      pgbouncer_tls_ca_file:
        type: path
        default: /etc/langflow-ha/tls/ca.crt
        description: CA that signs PostgreSQL's certificate.
      pgbouncer_tls_certificate_file:
        type: path
        default: /etc/langflow-ha/tls/node.crt
        description: Certificate that clients see.
      pgbouncer_tls_key_file:
        type: path
        default: /etc/langflow-ha/tls/node.key
        description: Private key of that certificate.
      pgbouncer_tls_group:
        type: str
        default: langflow-ha-tls
        description: Group that may read the key.
  reload:
    short_description: Reload PgBouncer's settings and certificate
    options: {}
  retire:
    short_description: Stop PgBouncer and remove its configuration
    options: {}
