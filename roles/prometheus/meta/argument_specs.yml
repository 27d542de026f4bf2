---
argument_specs:
  main:
    short_description: Prometheus with the rules of the kit
    options:
      prometheus_address:
        description: Address on which Prometheus listens.
        type: str
        required: true
      prometheus_node_name:
        description: This node's name, which tells the series of two Prometheus apart.
        type: str
        required: true
      prometheus_site:
        description: Name of the site, a label of everything that leaves this Prometheus.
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
        description: User who may ask Prometheus, and as whom it asks itself and the Alertmanagers.
        type: str
        default: operator
      prometheus_alertmanagers:
        description: ADDRESS:PORT of every Alertmanager. Alerts go to all of them, by https.
        type: list
        elements: str
        default: []
      prometheus_scrapes:
        description: What is scraped, as jobs.
        type: list
        elements: dict
        default: []
        options:
          name: {description: Name of the job., type: str, required: true}
          scheme: {description: http or https., type: str, choices: [http, https], default: http}
          path: {description: Path of the metrics., type: str, default: /metrics}
          parameters: {description: "Query of the request: a list of values by name.", type: dict, default: {}}
          interval: {description: Time between two scrapes. Empty means prometheus_scrape_interval., type: str, default: ""}
          timeout: {description: Most time for one. Empty means the interval., type: str, default: ""}
          client_certificate: {description: Whether to show the node's certificate., type: bool, default: false}
          password: {description: Whether to give prometheus_user and its password., type: bool, default: false}
          probe: {description: Module of the blackbox exporter on this node that asks for the targets. Empty for none., type: str, default: ""}
          targets:
            description: Whom to ask.
            type: list
            elements: dict
            required: true
            options:
              address: {description: "ADDRESS:PORT, or what the probe takes.", type: str, required: true}
              node: {description: Value of the label `node`. Left out for none., type: str}
      prometheus_scrape_interval:
        description: Time between two scrapes of a target, and between two evaluations of rules that name none.
        type: str
        default: 15s
      prometheus_probe_port:
        description: Port of the blackbox exporter on 127.0.0.1.
        type: int
        default: 9115
      prometheus_rules:
        description: Subjects whose rules are installed, names of files/rules/*.yml.
        type: list
        elements: str
        default: [recording, cluster, nodes, state, langflow, backup, monitoring]
      prometheus_runbook_url:
        description: What the links to runbooks begin with. The default is a path in the kit.
        type: str
        default: docs/runbooks/
      prometheus_retention_time:
        description: How long every sample is kept.
        type: str
        default: 15d
      prometheus_retention_size:
        description: How much disk all samples may take; the oldest go first.
        type: str
        default: 4GB
      prometheus_long_enabled:
        description: Whether recorded series are kept for long, once a minute, by a second Prometheus on 127.0.0.1.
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
        description: How much disk recorded series may take.
        type: str
        default: 2GB
      prometheus_remote_write_url:
        description: Where recorded series and alerts are written to in batches. Empty for nowhere.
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
        description: Whether tasks that handle secrets keep their results out of Ansible's output.
        type: bool
        default: true
