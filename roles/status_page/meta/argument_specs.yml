---
argument_specs:
  main:
    short_description: The status page of the cluster, and this node's report for it
    description:
      - Every node serves its report to the others. Nodes with status_page_served build the page from all reports.
      - The page has no authentication of its own. The proxy in front of it, such as HAProxy, must provide that.
    options:
      status_page_node_name:
        description: This node's name, one of status_page_nodes.
        type: str
        required: true
      status_page_address:
        description: Address on which the daemon listens.
        type: str
        required: true
      status_page_nodes:
        description: Every node of the cluster.
        type: list
        elements: dict
        required: true
        options:
          name: {description: Name of the node., type: str, required: true}
          address: {description: Address on which its daemon listens., type: str, required: true}
          groups:
            description: "What the node runs: cluster, balancer, langflow, etcd, postgresql, valkey, minio."
            type: list
            elements: str
            required: true
      status_page_tenant_hosts:
        description: Host name of each tenant, by the tenant's name.
        type: dict
        default: {}
      status_page_site:
        description: Name of the site, for the page header.
        type: str
        required: true
      status_page_served:
        description: Whether this node also serves the page. Every node serves its own report to the others.
        type: bool
        default: false
      status_page_port:
        description: Port of the daemon, the same on every node.
        type: int
        default: 7954
      status_page_vip_addresses:
        description: The VIPs, for the page header.
        type: list
        elements: str
        default: []
      status_page_alertmanagers:
        description: Base URLs of the Alertmanagers. One that answers is enough. If empty, the page says that there is no alerting.
        type: list
        elements: str
        default: []
      status_page_prometheus_urls:
        description: Base URLs of the Prometheus servers. One that answers is enough. If empty, the page has no plots.
        type: list
        elements: str
        default: []
      status_page_run_window:
        description: Seconds over which the flow exporter averages its gauges.
        type: float
        default: 300
      status_page_alertmanager_user:
        description: User name for Alertmanager and Prometheus.
        type: str
        default: operator
      status_page_alertmanager_password:
        description: Password of status_page_alertmanager_user. Empty if Alertmanager and Prometheus need none.
        type: str
        default: ""
        no_log: true
      status_page_ca_file:
        description: CA that verifies the certificates of Alertmanager and Prometheus.
        type: path
        default: /etc/langflow-ha/tls/ca.crt
      status_page_limits:
        description: Time limits in seconds. The daemon's config.py explains each one.
        type: dict
        default:
          fresh: 2.0
          connect: 1.0
          report: 5.0
          answer: 6.0
      status_page_no_log:
        description: Whether to hide the output of tasks that handle secrets.
        type: bool
        default: true
  summary:
    short_description: Show the site's URL and whether it can fail over
    options:
      status_page_site_url:
        description: URL of LangFlow, without a trailing slash. The play passes it.
        type: str
        required: true
