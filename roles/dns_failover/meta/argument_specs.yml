---
argument_specs:
  main:
    short_description: Points the public name at the healthy sites
    description:
      - Set these variables to the same values in the inventories of both sites.
    options:
      dns_failover_mode:
        description: >-
          `powerdns` serves a delegated zone. `rfc2136` updates an existing DNS server. `external` stops both, for a global balancer that
          checks /site-health itself.
        type: str
        choices: [powerdns, rfc2136, external]
        default: powerdns
      dns_failover_name:
        description: Public name of the service.
        type: str
        required: true
      dns_failover_sites:
        description: The two sites.
        type: list
        elements: dict
        required: true
        options:
          name:
            description: Name of the site.
            type: str
            required: true
          addresses:
            description: The IPv4 VIP, which is checked, and then the IPv6 VIP if there is one.
            type: list
            elements: str
            required: true
      dns_failover_servers:
        description: Hosts of both sites that run this role, each with name and address. They are the name servers of the zone.
        type: list
        elements: dict
        required: true
      dns_failover_address:
        description: Address of this host. PowerDNS listens only there.
        type: str
        required: true
      dns_failover_ttl:
        description: Seconds for which resolvers may cache an answer, 1 to 3600.
        type: int
        default: 15
      dns_failover_near:
        description: >-
          Preferred site by network, for `powerdns`. The first entry that matches the resolver's address, or its EDNS client subnet, applies.
          Other clients get all healthy sites.
        type: list
        elements: dict
        default: []
        options:
          site:
            description: The `site_name` of the preferred site.
            type: str
            required: true
          networks:
            description: Networks in CIDR form.
            type: list
            elements: str
            required: true
      dns_failover_rfc2136_server:
        description: Address or name of the primary DNS server that accepts the updates.
        type: str
        default: ""
      dns_failover_rfc2136_port:
        description: TCP port of that server.
        type: int
        default: 53
      dns_failover_rfc2136_key_name:
        description: Name of the TSIG key.
        type: str
        default: langflow-ha
      dns_failover_rfc2136_algorithm:
        description: Algorithm of the TSIG key.
        type: str
        choices: [hmac-sha256, hmac-sha384, hmac-sha512]
        default: hmac-sha256
      dns_failover_rfc2136_secret_key:
        description: Secret of the TSIG key, in base64. Keep it in the vault.
        type: str
        default: ""
      dns_failover_no_log:
        description: Whether the task that writes the TSIG key keeps its result out of Ansible's output.
        type: bool
        default: true
