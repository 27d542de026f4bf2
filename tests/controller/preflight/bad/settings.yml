---
# Versions, networks, production.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: version latest
  set:
    langflow_version: latest
  expect:
    - message: 'langflow_version = latest: is a moving target: two nodes installed on different days would differ'
      fix: give an exact version, such as 1.13.0

- name: version of a component stable
  set:
    haproxy_version: stable
  expect:
    - message: 'haproxy_version = stable: is a moving target: two nodes installed on different days would differ'
      fix: give an exact version, such as 1.13.0

- name: version range
  set:
    langflow_version: '>=1.13'
  expect:
    - message: 'langflow_version = >=1.13: is not an exact version'
      fix: give an exact version, such as 1.13.0

- name: version with a wildcard
  set:
    base_version: 3.x
  expect:
    - message: 'base_version = 3.x: is a range or a label, not an exact version'
      fix: give an exact version, such as 1.13.0

- name: incomplete version
  set:
    langflow_version: '1.13'
  expect:
    - message: 'langflow_version = 1.13: is not an exact version'
      fix: give an exact version, such as 1.13.0

- name: site name with a blank
  set:
    site_name: Blue Site
  expect:
    - message: 'site_name = Blue Site: is used in names of services and keys, so it must be a lower-case word'
      fix: use up to 31 of a-z, 0-9 and hyphens, starting with a letter

- name: packages from an archive and from a mirror
  set:
    packages_from_archive: true
    apt_mirror: http://mirror.example.org/debian
  expect:
    - message: 'apt_mirror = http://mirror.example.org/debian: is not used while packages_from_archive is true'
      fix: empty it, or set packages_from_archive to false

- name: a mirror without Debian's security updates
  set:
    apt_mirror: http://mirror.example.org/debian
  expect:
    - message: 'apt_mirror = http://mirror.example.org/debian: is set without apt_security_mirror; the two
        replace all of the nodes'' apt sources, including security updates'
      fix: set apt_security_mirror too, or empty both to keep the nodes' own package sources

- name: S3 in clear text
  set:
    storage_backend: s3
    external_s3_endpoint: http://s3.example.org
    external_s3_bucket: langflow
  groups:
    minio: []
  expect:
    - message: 'external_s3_endpoint = http://s3.example.org: files and keys would cross the network in clear text'
      fix: use https://; or set site_environment to test if this is a test site

- name: proxy without scheme
  set:
    http_proxy_url: proxy.example.org:3128
  expect:
    - message: 'http_proxy_url = proxy.example.org:3128: is not a URL that starts with http:// or https://'
      fix: Proxy through which the nodes fetch packages. Empty for none.

- name: client network malformed
  set:
    client_networks:
      - 198.18.0.0/33
  expect:
    - message: 'client_networks = 198.18.0.0/33: is not a network in CIDR notation: it does not appear to be an
        IPv4 or IPv6 network'
      fix: write it like 198.18.0.0/16 or fd00:198::/32

- name: network with host bits
  set:
    operator_networks:
      - 198.18.10.5/24
  expect:
    - message: 'operator_networks = 198.18.10.5/24: is not a network in CIDR notation: it has host bits set'
      fix: write it like 198.18.0.0/16 or fd00:198::/32

- name: nobody may use the service
  set:
    client_networks: []
  expect:
    - message: 'client_networks = []: no client could use the service'
      fix: list the networks of its users, or remove it to admit all

- name: time server with options
  set:
    ntp_servers:
      - ntp.example.org iburst
  expect:
    - message: 'ntp_servers = ntp.example.org iburst: is neither a host name nor an address'
      fix: list names or addresses only; the kit sets the server options itself

- name: laboratory settings in production
  set:
    firewall_enabled: false
    time_sync_enabled: false
    operator_networks:
      - 0.0.0.0/0
  expect:
    - message: 'firewall_enabled = false: the databases, the queue and other internal ports would be open to every
        network'
      fix: set it to true; or set site_environment to test if this is a test site
    - message: 'time_sync_enabled = false: leader leases and certificate checks fail when the clocks drift apart'
      fix: set it to true; or set site_environment to test if this is a test site
    - message: 'operator_networks = 0.0.0.0/0: SSH and the internal ports would be open to everyone'
      fix: list the networks of your administrators; or set site_environment to test if this is a test site

- name: fast failover without survivors
  set:
    fast_failover: true
  groups:
    etcd: [n1]
  expect:
    - message: 'group etcd = n1: with fewer than three etcd members, one failure loses the quorum (found 1, needed 3)'
      fix: put at least 3 hosts into the group etcd
    - message: 'fast_failover = true: with 1 host in the group etcd no majority can distinguish a dead host from a
        network partition'
      fix: have at least 3 there, or set fast_failover to false

- name: further addresses that are none of this node's
  hosts:
    n1:
      cluster_further_addresses: [n1.example.org, 198.18.10.12, "fd00:198:18:10::11"]
  expect:
    - message: 'cluster_further_addresses of n1 = n1.example.org: is not an IP address'
      fix: list only this node's own additional addresses, or remove it
    - message: 'cluster_further_addresses of n1 = 198.18.10.12: is a node''s cluster address'
      fix: list only this node's own additional addresses, or remove it

- name: a threshold for graceful restarts above the limit
  set:
    health_agent_recycle_percent: 120
  expect:
    - message: 'health_agent_recycle_percent = 120: is not from 0 to 95'
      fix: set the percentage of langflow_memory_high above which LangFlow is restarted gracefully, or 0 to disable
        these restarts

- name: graceful restarts where memory has no limit
  set:
    langflow_memory_high: infinity
  expect:
    - message: 'langflow_memory_high = infinity: is not a size in bytes, so the memory threshold for graceful restarts cannot be computed from it'
      fix: write it like 3G, or set health_agent_recycle_percent to 0

- name: a port that only HAProxy would know
  set:
    haproxy_https_port: 8443
    langflow_port: "7860"
  expect:
    - message: 'haproxy_https_port = 8443: the firewall, the probes and the other roles expect port 443'
      fix: 'remove it: docs/ports.md has the kit''s ports, which are the same on every site'

- name: memory above where the kernel kills
  set:
    langflow_memory_high: 6G
    valkey_maxmemory: 1gb
  expect:
    - message: 'langflow_memory_high = 6G: is not below langflow_memory_max (4G): the kernel would kill LangFlow before
        it is throttled or restarted gracefully'
      fix: raise langflow_memory_max too, or lower langflow_memory_high
    - message: 'valkey_maxmemory = 1gb: is not below valkey_memory_max (1G): the kernel would kill Valkey before it is
        full; Valkey also needs extra memory to rewrite its append-only file'
      fix: raise valkey_memory_max too, or lower valkey_maxmemory

- name: a quote in the proxy's password
  set:
    http_proxy_url: http://ops:a"b@proxy.example.org:3128
  expect:
    - message: "http_proxy_url = (37 characters): contains a character that apt's configuration does not allow"
      fix: in a URL write %20 for a space and %22 for a quote; list hosts one by one
