---
argument_specs:
  main:
    short_description: What every node needs before a component is installed
    options:
      base_packages:
        description: Packages installed on every node.
        type: list
        elements: str
        default:
          - ca-certificates
          - iproute2
          - sudo
      base_operators:
        description: Accounts for the people who run the site. They may use sudo.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Login name.
            type: str
            required: true
          authorized_key:
            description: Public SSH key, one line.
            type: str
            required: true
      base_apt_mirror:
        description: Debian mirror (URI without the release). Empty leaves the node's package sources as they are, also after a mirror.
        type: str
        default: ""
      base_apt_security_mirror:
        description: Mirror of Debian's security archive. Empty leaves it out when a mirror is set.
        type: str
        default: ""
      base_package_archive:
        description: >-
          Tar on the controller with a signed flat package repository, and its `.sha256` beside it. It is copied to the node, and apt
          uses nothing else while this is set. Empty for none.
        type: str
        default: ""
      base_http_proxy:
        description: Proxy (URL) through which apt fetches packages.
        type: str
        default: ""
      base_no_proxy:
        description: Hosts that apt reaches without the proxy.
        type: list
        elements: str
        default: []
      base_extra_ca_certificates:
        description: PEM files on the controller with certificate authorities that the nodes shall trust. A file may hold several.
        type: list
        elements: str
        default: []
      base_time_sync_enabled:
        description: Whether chrony keeps the clock. Leases and certificates depend on it; switch it off only where the hypervisor does it.
        type: bool
        default: true
      base_ntp_servers:
        description: Time servers. Empty keeps the distribution's pool.
        type: list
        elements: str
        default: []
      base_hosts:
        description: Nodes written to /etc/hosts, so that names resolve while DNS is down.
        type: list
        elements: dict
        default: []
        options:
          name:
            description: Node name.
            type: str
            required: true
          address:
            description: Address of the node.
            type: str
            required: true
      base_sysctl:
        description: >-
          Kernel settings. tcp_retries2 8 gives up on a silent peer after about 100 s instead of 15 minutes,
          so that connections to a lost host do not linger; listening queues hold a burst of reconnects after a failover;
          overcommit lets a store fork to save its data while memory is well used.
        type: dict
        default:
          net.core.somaxconn: "4096"
          net.ipv4.tcp_retries2: "8"
          vm.overcommit_memory: "1"
      base_session_cpu_weight:
        description: >-
          CPU weight of all that comes by SSH: playbooks, drills, people. It counts on a busy node only. With systemd's 100,
          a playbook takes half of such a node from all services together.
        type: int
        default: 50
