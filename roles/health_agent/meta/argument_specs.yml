---
argument_specs:
  main:
    short_description: Install and run the health agent.
    options: &options
      health_agent_node_name:
        description: This node's name, one of the members.
        type: str
        required: true
      health_agent_address:
        description: This node's cluster address. The agent listens here.
        type: str
        required: true
      health_agent_members:
        description: Every node that runs an agent. The majority is counted over these.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node., type: str, required: true}
          address: {description: Cluster address of the node., type: str, required: true}
      health_agent_http_port:
        description: Port of /status, /peer and /metrics.
        type: int
        default: 7950
      health_agent_agent_check_port:
        description: Port for HAProxy's agent check.
        type: int
        default: 7951
      health_agent_vip_addresses:
        description: The virtual addresses without prefix length; empty on a node without a balancer.
        type: list
        elements: str
        default: []
      health_agent_active_file:
        description: File in C(/run/langflow-ha) that marks the balancer elected by the agents. Empty with Keepalived.
        type: str
        default: ""
      health_agent_vip_interface:
        description: The interface that Keepalived tracks for the VIP. While it is down, the node is unfit. Empty = that of the cluster address.
        type: str
        default: ""
      health_agent_tie_breakers:
        description: >-
          Addresses outside the cluster, used only by clusters of two members. They cannot tell a dead peer from a
          partition between only the two members, in which both may hold the VIP.
        type: list
        elements: dict
        default: []
        options:
          address: {description: An IP address., type: str, required: true}
          port: {description: A TCP port; a refusal counts as an answer., type: int, required: true}
      health_agent_haproxy_live_url:
        description: Answers 200 while the local HAProxy works; empty = no balancer here.
        type: str
        default: ""
      health_agent_haproxy_usable_url:
        description: Answers 200 while the local HAProxy reaches a live LangFlow; empty = not checked.
        type: str
        default: ""
      health_agent_haproxy_whole_url:
        description: Answers 200 while the local HAProxy sends traffic to every LangFlow; empty = not checked, which disables graceful restarts.
        type: str
        default: ""
      health_agent_langflow_ready_url:
        description: Readiness of the local LangFlow; empty = no LangFlow here.
        type: str
        default: ""
      health_agent_langflow_metrics_url:
        description: >-
          A URL on the local LangFlow's Prometheus port, requested only while the readiness check times out. Any answer shows that the
          process is busy and not frozen. Empty = only its CPU use shows that.
        type: str
        default: ""
      health_agent_langflow_worker_timeout:
        description: Seconds for which the agent leaves a busy LangFlow with a blocked event loop to its supervisor.
        type: int
        default: 300
      health_agent_langflow_unit:
        description: The unit in system.slice that is killed, and so restarted, when LangFlow hangs.
        type: str
        default: langflow.service
      health_agent_langflow_memory_high:
        description: MemoryHigh of that unit.
        type: str
        default: 3G
      health_agent_langflow_graceful_timeout:
        description: Seconds that LangFlow may take to finish its work.
        type: int
        default: 300
      health_agent_langflow_start_timeout:
        description: Seconds that LangFlow may take to start.
        type: int
        default: 420
      health_agent_runs_url:
        description: URL at which langflow-ha-runs reports the number of runs queued in the local LangFlow; empty = not checked.
        type: str
        default: ""
      health_agent_backends:
        description: Local endpoints of LangFlow's backends. Kind tcp checks that a connection stays open, and kind resp sends PING.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the check., type: str, required: true}
          kind: {description: Type of the check., type: str, required: true, choices: [tcp, resp]}
          address: {description: Local address., type: str, required: true}
          port: {description: Local port., type: int, required: true}
      health_agent_share_directory:
        description: >-
          Directory of LangFlow's files that all nodes have mounted; the agent writes to `health` in it once a second.
          Empty = no such directory here.
        type: path
        default: ""
      health_agent_paces:
        description: >-
          Timing for each kind of check. interval, timeout and retry (the interval after a first failure) are in seconds. fall (refusals),
          fall_timeout (failures of any kind) and rise (successes) are the consecutive results that change the state.
        type: dict
        default:
          haproxy: {interval: 0.2, timeout: 0.25, retry: 0.05, fall: 2, fall_timeout: 3, rise: 3}
          usable: {interval: 0.5, timeout: 0.25, retry: 0.5, fall: 2, fall_timeout: 3, rise: 2}
          peer: {interval: 0.25, timeout: 0.3, retry: 0.25, fall: 3, fall_timeout: 3, rise: 2}
          langflow: {interval: 1.0, timeout: 1.0, retry: 0.5, fall: 2, fall_timeout: 2, rise: 2}
          backend: {interval: 1.0, timeout: 1.0, retry: 1.0, fall: 2, fall_timeout: 2, rise: 2}
          share: {interval: 1.0, timeout: 1.5, retry: 0.25, fall: 2, fall_timeout: 2, rise: 2}
          burden: {interval: 10.0, timeout: 2.0, retry: 5.0, fall: 2, fall_timeout: 2, rise: 1}
      health_agent_limits:
        description: Time limits in seconds. The agent's config.py describes each one.
        type: dict
        default:
          tick: 0.2
          stall: 2.0
          peer_view_age: 1.0
          restart_grace: 3.0
          dual_owner_grace: 2.0
          yield_hold: 30.0
          release_grace: 1.0
          blind_grace: 12.0
      health_agent_weight_file:
        description: File with the node's weight, which Keepalived tracks. The agent may write only in C(/run/langflow-ha).
        type: path
        default: /run/langflow-ha/vip-weight
      health_agent_watchdog_seconds:
        description: Seconds after which a frozen agent is killed and the node is marked unhealthy.
        type: int
        default: 2
      health_agent_healing:
        description: >-
          Restarts of a hung LangFlow; times are in seconds. The agent gives up after `tries` restarts. The count resets when LangFlow has neither
          exited nor hung for `window`. A LangFlow that crashes that often gets no requests while another can serve them. While no other LangFlow
          serves, `start_grace` replaces `hung_after`, unless LangFlow is silent on its metrics port and uses no CPU.
        type: dict
        default:
          hung_after: 20.0
          start_grace: 240.0
          backoff: 10.0
          tries: 3
          window: 300.0
      health_agent_recycle_percent:
        description: >-
          Memory threshold as a percentage of MemoryHigh, excluding page cache. A LangFlow that stays above it is drained and restarted gracefully. 0
          means never; at most 95.
        type: int
        default: 80
      health_agent_recycling:
        description: >-
          Graceful restarts; times are in seconds. `after` is the time above the threshold, and `claim` is how long all other nodes must be healthy
          first. After `tries` restarts within `window`, an alert fires instead.
        type: dict
        default:
          after: 300.0
          claim: 30.0
          tries: 3
          window: 86400.0
      health_agent_journal_bytes:
        description: Size at which the event journal is rotated. One old file is kept.
        type: int
        default: 1048576
      health_agent_report_units:
        description: Units that the report shows when they exist.
        type: list
        elements: str
        default:
          - langflow-ha-agent.service
          - langflow-ha-failover.service
          - langflow-ha-runs.service
          - langflow-ha-page.service
          - keepalived.service
          - haproxy.service
          - backend-proxy.service
          - langflow.service
          - patroni.service
          - etcd.service
          - valkey-server.service
          - valkey-sentinel.service
          - redis-server.service
          - redis-sentinel.service
          - minio.service
          - nfs-server.service
      health_agent_report_feature_units:
        description: Further units for the report, those of the optional features that are turned on.
        type: list
        elements: str
        default: []
      health_agent_database_version:
        type: str
        default: "17"
        description: Major version in the name of PostgreSQL's package.
      health_agent_report_packages:
        description: Packages whose version the report shows when they are installed.
        type: list
        elements: str
        default:
          - keepalived
          - haproxy
          - patroni
          - postgresql-{{ health_agent_database_version }}
          - etcd-server
          - valkey-server
          - redis-server
      health_agent_report_certificates:
        description: PEM files whose expiry date the report shows.
        type: list
        elements: path
        default: []
      health_agent_report_ca_file:
        description: The site's CA.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      health_agent_report_client_certificate:
        description: Client certificate with which the report queries etcd.
        type: path
        default: /etc/langflow-ha/tls/node.crt
      health_agent_report_client_key:
        description: Key of that certificate.
        type: path
        default: /etc/langflow-ha/tls/node.key
      health_agent_report_patroni_url:
        description: Base URL of Patroni's API on this node; empty = no database here.
        type: str
        default: ""
      health_agent_report_etcd_url:
        description: The /health of etcd on this node; empty = no etcd here.
        type: str
        default: ""
      health_agent_report_minio_url:
        description: Base URL of MinIO on this node; empty = no MinIO here.
        type: str
        default: ""
      health_agent_report_langflow_version_url:
        description: LangFlow's /api/v1/version on this node; empty = not checked.
        type: str
        default: ""
      health_agent_report_backup_file:
        type: str
        default: ""
        description: JSON file in which the backup tool records the state of the backup target. Empty means that this node takes no backups.
      health_agent_report_data_directories:
        description: Directories with data; the report shows how full their file systems are.
        type: list
        elements: path
        default: []
      health_agent_report_journals:
        type: list
        elements: str
        default:
          - /var/lib/langflow-ha/events.jsonl
          - /var/lib/langflow-ha-failover/events.jsonl
          - /var/lib/langflow-ha-runs/events.jsonl
        description: Event journals of the kit's daemons, whose latest events the report shows. Missing files are skipped.
      health_agent_report_haproxy_socket:
        description: Admin socket of the local HAProxy; empty = not checked.
        type: str
        default: ""
      health_agent_report_valkey_address:
        description: Address of Valkey on this node; empty = no Valkey here.
        type: str
        default: ""
      health_agent_report_valkey_port:
        description: Port of Valkey on this node.
        type: int
        default: 6379
      health_agent_report_valkey_password:
        description: Valkey's password, put into a file that only root reads. Empty = no file.
        type: str
        default: ""
      health_agent_no_log:
        description: Hide the tasks that handle a secret.
        type: bool
        default: true
  await:
    short_description: Wait until the agent reports its node as healthy.
    options: *options
  restart:
    short_description: Restart the agent without moving the VIP.
    options: *options
