---
argument_specs:
  main:
    short_description: Prometheus with the kit's alerting and recording rules
    options:
      prometheus_address:
        description: Address on which Prometheus listens.
        type: str
        required: true
      prometheus_node_name:
        description: This node's name, which distinguishes the series of two Prometheus servers.
        type: str
        required: true
      prometheus_site:
        description: Name of the site, added as an external label.
        type: str
        required: true
      prometheus_password:
        description: Password of prometheus_user, for Prometheus and for the Alertmanagers.
        type: str
        required: true
        no_log: true
      prometheus_port:
        description: Port on which Prometheus listens.
        type: int
        default: 9090
      prometheus_user:
        description: User for Prometheus' basic authentication. Prometheus also uses it to scrape itself and to contact the Alertmanagers.
        type: str
        default: operator
      prometheus_alertmanagers:
        description: ADDRESS:PORT of every Alertmanager. Alerts go to all of them, by https.
        type: list
        elements: str
        default: []
      prometheus_scrapes:
        description: Scrape jobs.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the job., type: str, required: true}
          scheme: {description: http or https., type: str, choices: [http, https], default: http}
          path: {description: Path of the metrics., type: str, default: /metrics}
          parameters: {description: "Query parameters: a list of values for each name.", type: dict, default: {}}
          interval: {description: Time between two scrapes. Empty means prometheus_scrape_interval., type: str, default: ""}
          timeout: {description: Scrape timeout. Empty means the interval., type: str, default: ""}
          client_certificate: {description: Whether to present the node's certificate., type: bool, default: false}
          password: {description: Whether to send prometheus_user and its password., type: bool, default: false}
          probe: {description: Module of the blackbox exporter on this node that probes the targets. Empty for none., type: str, default: ""}
          relabel: {description: Further entries of metric_relabel_configs., type: list, elements: dict, default: []}
          targets:
            description: Targets of the job.
            type: list
            elements: dict
            required: true
            options:
              address: {description: "ADDRESS:PORT, or the target of the probe.", type: str, required: true}
              node: {description: Value of the label `node`. Omit it for no label., type: str}
              tenant: {description: Value of the label `tenant`. It needs `node`., type: str}
      prometheus_scrape_interval:
        description: Default scrape interval and rule evaluation interval.
        type: str
        default: 15s
      prometheus_probe_port:
        description: Port of the blackbox exporter on 127.0.0.1.
        type: int
        default: 9115
      prometheus_rules:
        description: Rule files to install, by their names in files/rules/*.yml.
        type: list
        elements: str
        default: [recording, cluster, nodes, state, langflow, backup, monitoring]
      prometheus_runbook_url:
        description: Prefix of the runbook links. The default is a path in the kit.
        type: str
        default: docs/runbooks/
      prometheus_retention_time:
        description: How long every sample is kept.
        type: str
        default: 15d
      prometheus_retention_size:
        description: Maximum disk space for all samples. The oldest are deleted first.
        type: str
        default: 4GB
      prometheus_long_enabled:
        description: Whether a second Prometheus on 127.0.0.1 keeps the recorded series long term, at one sample a minute.
        type: bool
        default: true
      prometheus_long_port:
        description: Port of the second Prometheus.
        type: int
        default: 9096
      prometheus_long_retention_time:
        description: How long recorded series are kept.
        type: str
        default: 400d
      prometheus_long_retention_size:
        description: Maximum disk space for the recorded series.
        type: str
        default: 2GB
      prometheus_remote_write_url:
        description: Remote write target for recorded series and alerts. Empty for none.
        type: str
        default: ""
      prometheus_memory_max:
        description: Memory limit of the unit.
        type: str
        default: 1G
      prometheus_tls_directory:
        description: Directory with ca.crt, node.crt and node.key.
        type: path
        default: /etc/langflow-ha/tls
      prometheus_tls_group:
        description: Group that may read the node's key.
        type: str
        default: langflow-ha-tls
      prometheus_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
