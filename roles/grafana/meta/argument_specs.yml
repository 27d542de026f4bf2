---
argument_specs:
  main:
    short_description: Grafana with the kit's dashboards
    options:
      grafana_address:
        description: Address on which Grafana listens.
        type: str
        required: true
      grafana_password:
        description: Password of grafana_user, and of grafana_prometheus_user at every Prometheus.
        type: str
        required: true
        no_log: true
      grafana_package:
        description: Path of a Grafana package (.deb) on the controller. Empty means no Grafana.
        type: str
        default: ""
      grafana_package_sha256:
        description: Hexadecimal SHA-256 of that package, as published by its source.
        type: str
        default: ""
      grafana_port:
        description: HTTPS port of the web interface.
        type: int
        default: 3000
      grafana_user:
        description: Login name. Grafana creates this account on its first start.
        type: str
        default: operator
      grafana_prometheus:
        description: The Prometheus servers. The first is the default data source.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the node., type: str, required: true}
          url: {description: "https://ADDRESS:PORT.", type: str, required: true}
      grafana_prometheus_user:
        description: User name with which Grafana queries Prometheus.
        type: str
        default: operator
      grafana_logs_url:
        description: URL (https://ADDRESS:PORT) of the log store that graphs link to. Empty means no links.
        type: str
        default: ""
      grafana_dashboards:
        description: Dashboards that are installed, names of files/dashboards/*.yml.
        type: list
        elements: str
        default: [cluster, langflow, balancers, database, storage, nodes, drills]
      grafana_memory_max:
        description: Memory limit of the unit.
        type: str
        default: 512M
      grafana_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      grafana_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
      grafana_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
