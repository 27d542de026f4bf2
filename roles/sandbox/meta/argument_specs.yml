---
argument_specs:
  main:
    short_description: Confines LangFlow's outbound traffic with nftables and a local Squid
    options: &options
      sandbox_mode:
        description: Whether connections to unlisted destinations are not watched, only recorded, or refused.
        type: str
        choices: [disabled, log, enforce]
        default: disabled
      sandbox_allow:
        description: Names, addresses and networks that flows may reach, each with an optional port.
        type: list
        elements: str
        default: []
      sandbox_web_services:
        description: URLs that LangFlow itself needs, such as an external object store. Their names may resolve to private addresses.
        type: list
        elements: str
        default: []
      sandbox_local_services:
        description: TCP services on this node that LangFlow needs.
        type: list
        elements: dict
        default: []
        options:
          address: {type: str, required: true, description: IP address.}
          ports: {type: list, elements: int, required: true, description: TCP ports.}
      sandbox_node_addresses:
        description: The cluster's nodes, which stay closed even if a listed network contains them.
        type: list
        elements: str
        default: []
      sandbox_denied_addresses:
        description: Further addresses and networks that Squid refuses in every mode.
        type: list
        elements: str
        default: []
      sandbox_proxy_port:
        description: Squid's port on 127.0.0.1.
        type: int
        default: 3129
      sandbox_parent_proxy_url:
        description: The company proxy to which Squid forwards allowed requests. Empty means none.
        type: str
        default: ""
        no_log: true
      sandbox_no_parent_hosts:
        description: Domains and addresses that Squid reaches without the company proxy.
        type: list
        elements: str
        default: []
      sandbox_instance:
        description: The tenant to confine. Empty means the first LangFlow.
        type: str
        default: ""
      sandbox_listening_ports:
        description: The only TCP ports on which the confined user may answer. Empty means any.
        type: list
        elements: int
        default: []
      sandbox_squid_shared:
        description: Whether another sandbox on this node needs Squid's package and user, so that a removal keeps them.
        type: bool
        default: false
      sandbox_no_log:
        description: Hide the task that carries the company proxy's password.
        type: bool
        default: true
  retire:
    short_description: Remove the Squid of a disabled sandbox, once LangFlow has restarted without it
    options: *options
