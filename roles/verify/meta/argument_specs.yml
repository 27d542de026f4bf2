---
argument_specs:
  main:
    short_description: Verifies that the deployed cluster serves requests
    description:
      - Runs on the balancers. It sets up the kit's LangFlow account if its login fails. What else it creates is removed again.
    options:
      verify_url:
        description: Where users reach the cluster, through the virtual IP.
        type: str
        required: true
      verify_vip:
        description: Virtual IPv4 address without prefix length.
        type: str
        required: true
      verify_active_file:
        description: Behind an external load balancer, the file that marks the owner, which then checks its own listener.
        type: str
        default: ""
      verify_balancers:
        description: Names of all balancers, to detect a run that excludes some of them.
        type: list
        elements: str
        default: []
      verify_nodes:
        description: HAProxy's names of the LangFlow nodes on which a temporary user saves, uploads and runs. If none serves, one flow is run.
        type: list
        elements: str
        default: []
      verify_ca_file:
        description: CA bundle on the node that verifies the edge certificate.
        type: path
        default: /etc/ssl/certs/ca-certificates.crt
      verify_kit_password:
        description: Password of the kit's LangFlow account, which creates that user.
        type: str
        default: ""
        no_log: true
      verify_account_nodes:
        description: LangFlow nodes that can write that account to the database. The first that succeeds does.
        type: list
        elements: str
        default: []
      verify_admin:
        description: The command `langflow-admin` on those nodes.
        type: path
        default: /usr/local/lib/langflow-ha/langflow-admin
      verify_superuser:
        description: LangFlow user that stands in if the kit's account cannot be set up.
        type: str
        default: admin
      verify_superuser_password:
        description: Password of that user.
        type: str
        required: true
        no_log: true
      verify_flow_file:
        description: Exported flow on the controller that echoes its input.
        type: path
        required: true
      verify_retries:
        description: How often a request is retried before the check fails.
        type: int
        default: 20
      verify_delay_seconds:
        description: Pause between two tries.
        type: int
        default: 3
      verify_no_log:
        description: Whether tasks that carry the password or a token hide their output. Switch off only to debug.
        type: bool
        default: true
  providers:
    short_description: Checks on a LangFlow node that the model providers' classes can be imported
    options:
      verify_providers_record:
        description: A link that records the last release that passed, which is then not checked again. Empty means always check.
        type: str
        default: ""
  tenants:
    short_description: Checks on a balancer that each tenant is healthy behind the virtual IP
    options:
      verify_tenant_hosts:
        description: Host names of the tenants.
        type: list
        elements: str
        default: []
