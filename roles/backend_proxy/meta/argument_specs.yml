---
argument_specs:
  main:
    short_description: Local HAProxy that routes LangFlow to the PostgreSQL primary, the Valkey master and a live MinIO
    options: &options
      backend_proxy_node_name:
        type: str
        default: '{{ inventory_hostname | member_name }}'
        description: This node's name, used to prefer the local MinIO.
      backend_proxy_address:
        type: str
        default: ''
        description: This node's address, for the metrics.
      backend_proxy_no_log:
        type: bool
        default: true
        description: Hide tasks that carry the password.
      backend_proxy_platform_version:
        type: str
        default: "3.0"
        description: Version of HAProxy that the node's operating system ships.
      backend_proxy_database_method:
        description: Who runs PostgreSQL.
        type: str
        choices: [patroni, external]
        default: patroni
      backend_proxy_external_database:
        description: The external PostgreSQL, as the wiring describes it. Empty for the kit's own.
        type: dict
        default: {}
      backend_proxy_outbound_url:
        description: The company's HTTP proxy, with its login. Empty means none.
        type: str
        default: ""
        no_log: true
      backend_proxy_outbound_port:
        description: Port on 127.0.0.1 that leads to the company's HTTP proxy, and adds its login.
        type: int
        default: 3130
      backend_proxy_login_statements:
        description: SQL that sets the missing timeouts and keepalives of the external PostgreSQL's login.
        type: list
        elements: str
        default: []
      backend_proxy_postgresql_members:
        type: list
        elements: dict
        default: []
        description: PostgreSQL nodes. If empty, the proxy does not listen on 127.0.0.1:5432.
        options:
          name:
            type: str
            required: true
            description: Inventory host name.
          address:
            type: str
            required: true
            description: IP address.
      backend_proxy_valkey_members:
        type: list
        elements: dict
        default: []
        description: Valkey nodes. If empty, the proxy does not listen on 127.0.0.1:6379.
        options:
          name:
            type: str
            required: true
            description: Inventory host name.
          address:
            type: str
            required: true
            description: IP address.
      backend_proxy_minio_members:
        type: list
        elements: dict
        default: []
        description: MinIO nodes. If empty, the proxy does not listen on 127.0.0.1:9010.
        options:
          name:
            type: str
            required: true
            description: Inventory host name.
          address:
            type: str
            required: true
            description: IP address.
      backend_proxy_postgresql_port:
        type: int
        default: 5432
        description: Port of PostgreSQL, on the members and on loopback.
      backend_proxy_postgresql_probe_port:
        type: int
        default: 5431
        description: Loopback port to the primary for health checks. Connections to it never wait for a primary.
      backend_proxy_pooler_port:
        type: int
        default: 0
        description: Port of PgBouncer, on the members and on loopback. With 0 the proxy does not listen for it.
      backend_proxy_database_wait_seconds:
        type: int
        default: 15
        description: How long new connections wait for a new primary after the old one is lost. With 0 they fail immediately.
      backend_proxy_patroni_port:
        type: int
        default: 8008
        description: Port of Patroni's REST API (https).
      backend_proxy_valkey_port:
        type: int
        default: 6379
        description: Port of Valkey on loopback.
      backend_proxy_valkey_tls_port:
        type: int
        default: 6380
        description: TLS port of Valkey on the members.
      backend_proxy_tls_directory:
        type: str
        default: /etc/langflow-ha/tls
        description: Directory with node.crt and node.key.
      backend_proxy_inbound_maxconn:
        type: int
        default: 2500
        description: Most requests and open streams that one node takes from the balancers at once.
      backend_proxy_inbound_ports:
        type: list
        elements: int
        default: []
        description: Ports where the balancers connect with TLS. Each is 8 above the port of a LangFlow on this node.
      backend_proxy_valkey_password:
        type: str
        default: ''
        description: Password of Valkey, for the checks. Letters, digits and ._~- only.
      backend_proxy_valkey_require_replica:
        type: bool
        default: '{{ (backend_proxy_valkey_members | length) > 2 }}'
        description: Route only to a master with a connected replica. Set to false if min-replicas-to-write is 0.
      backend_proxy_minio_port:
        type: int
        default: 9000
        description: Port of MinIO on the members.
      backend_proxy_minio_listen_port:
        type: int
        default: 9010
        description: Loopback port for MinIO. It must differ from MinIO's own port, which MinIO also binds on loopback.
      backend_proxy_ca_file:
        type: str
        default: /etc/langflow-ha/tls/ca.crt
        description: CA that signs the certificates of MinIO and Patroni's REST API.
      backend_proxy_check_interval_ms:
        type: int
        default: 500
        description: Milliseconds between checks.
      backend_proxy_check_fast_interval_ms:
        type: int
        default: 250
        description: Milliseconds between checks while a server changes its state.
      backend_proxy_check_standby_interval_ms:
        type: int
        default: 0
        description: >-
          Milliseconds between checks of a Patroni standby. After a promotion, clients wait up to this long for the new primary.
          0 uses `backend_proxy_check_interval_ms`.
      backend_proxy_check_timeout_ms:
        type: int
        default: 1000
        description: Health check timeout in milliseconds.
      backend_proxy_idle_timeout:
        type: str
        default: 24h
        description: Idle timeout of a connection, in HAProxy's time format.
      backend_proxy_maxconn:
        type: int
        default: 4000
        description: Maximum number of concurrent connections.
      backend_proxy_stats_port:
        type: int
        default: 8405
        description: Port for statistics (on loopback) and metrics (on the node's address).
  reload:
    short_description: Serve the node's renewed certificate
    options: {}
  restart:
    short_description: Restart the proxy of this node
    options: *options
