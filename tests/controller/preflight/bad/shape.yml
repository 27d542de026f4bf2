---
# Hosts, groups and addresses.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: host in a group but not in the cluster
  add_hosts:
    n4:
      ansible_host: 198.18.10.14
  groups:
    langflow:
      - n1
      - n2
      - n3
      - n4
  expect:
    - message: 'group langflow = n4: n4 is in langflow but not in cluster, so it would get no base configuration
        and no firewall'
      fix: add n4 to the group cluster

- name: misspelt group
  groups:
    balancer: []
    balancers:
      - n1
      - n2
      - n3
  expect:
    - message: 'group balancers = n1, n2, n3: no component uses this group name'
      fix: did you mean balancer?
    - message: 'group balancer = none: with fewer than two balancers the virtual IP cannot move (found 0, needed
        2)'
      fix: put at least 2 hosts into the group balancer

- name: empty group
  groups:
    postgresql: []
  expect:
    - message: 'group postgresql = none: with fewer than two database nodes there is no standby (found 0, needed
        2)'
      fix: put at least 2 hosts into the group postgresql

- name: even number of etcd members
  add_hosts:
    n4:
      ansible_host: 198.18.10.14
  groups:
    cluster:
      - n1
      - n2
      - n3
      - n4
    etcd:
      - n1
      - n2
      - n3
      - n4
  expect:
    - message: 'group etcd = n1, n2, n3, n4: 4 is an even number of etcd members: it survives no more losses than 3, and
        an even network split stops both halves'
      fix: add one or take one away; a small witness node will do as the extra etcd member

- name: too few etcd members
  groups:
    etcd:
      - n1
  expect:
    - message: 'group etcd = n1: with fewer than three etcd members, one failure loses the quorum (found 1, needed 3)'
      fix: put at least 3 hosts into the group etcd

- name: too many etcd members
  add_hosts:
    n4:
      ansible_host: 198.18.10.14
    n5:
      ansible_host: 198.18.10.15
    n6:
      ansible_host: 198.18.10.16
    n7:
      ansible_host: 198.18.10.17
  groups:
    cluster:
      - n1
      - n2
      - n3
      - n4
      - n5
      - n6
      - n7
    etcd:
      - n1
      - n2
      - n3
      - n4
      - n5
      - n6
      - n7
  expect:
    - message: 'group etcd = n1, n2, n3, n4, n5, n6, n7: more than 5 etcd members slow down every write
        for little gain'
      fix: use three or five

- name: even number of Sentinels
  add_hosts:
    n4:
      ansible_host: 198.18.10.14
  groups:
    cluster:
      - n1
      - n2
      - n3
      - n4
    valkey:
      - n1
      - n2
      - n3
      - n4
  expect:
    - message: 'group valkey = n1, n2, n3, n4: 4 is an even number of Sentinels: it survives no more losses than 3, and
        an even network split stops both halves'
      fix: add one or take one away; a small witness node will do as the extra Sentinel

- name: active_active without Valkey
  groups:
    valkey: []
  expect:
    - message: 'group valkey = none: active_active shares queue and cache in Valkey, whose Sentinels need a majority
        (found 0, needed 3)'
      fix: put at least 3 hosts into the group valkey

- name: MinIO on two nodes
  groups:
    minio:
      - n1
      - n2
  expect:
    - message: 'group minio = n1, n2: with fewer than three MinIO nodes, one failure loses the files or makes them
        read-only (found 2, needed 3)'
      fix: put at least 3 hosts into the group minio

- name: two nodes without a witness
  drop_hosts:
    - n3
  expect:
    - message: 'group etcd = n1, n2: with fewer than three etcd members, one failure loses the quorum (found 2, needed 3)'
      fix: put at least 3 hosts into the group etcd
    - message: 'group valkey = n1, n2: active_active shares queue and cache in Valkey, whose Sentinels need a majority
        (found 2, needed 3)'
      fix: put at least 3 hosts into the group valkey
    - message: 'group minio = n1, n2: with fewer than three MinIO nodes, one failure loses the files or makes them
        read-only (found 2, needed 3)'
      fix: put at least 3 hosts into the group minio
    - message: 'group etcd = n1, n2: 2 is an even number of etcd members: it survives no more losses than 1, and an even
        network split stops both halves'
      fix: add one or take one away; a small witness node will do as the extra etcd member
    - message: 'group valkey = n1, n2: 2 is an even number of Sentinels: it survives no more losses than 1, and an even
        network split stops both halves'
      fix: add one or take one away; a small witness node will do as the extra Sentinel
    - message: 'group cluster = n1, n2: two nodes cannot distinguish a dead peer from a network partition'
      fix: add a witness node (etcd and Sentinel only) as inventories/minimal shows

- name: hosts given by name
  hosts:
    n1:
      ansible_host: null
    n2:
      ansible_host: n2.example.org
  expect: []

- name: name as the cluster address
  hosts:
    n2:
      cluster_address: n2.example.org
  expect:
    - message: "cluster_address of n2 = n2.example.org: is not an IP address; a name would put DNS between the cluster's members"
      fix: write the node's IPv4 address in the cluster's network

- name: loopback address
  hosts:
    n2:
      cluster_address: 127.0.0.1
  expect:
    - message: 'cluster_address of n2 = 127.0.0.1: other nodes cannot reach this address'
      fix: use the address that the node has in the cluster's network
    - message: 'vip_ipv4 = 198.18.10.100/24: its subnet 198.18.10.0/24 does not contain the address of n2 127.0.0.1,
        so the virtual IP would be unreachable there'
      fix: choose the virtual address and its prefix from the balancers' subnet, or set vip_interface to the balancers'
        interface in the virtual IP's subnet

- name: same address twice
  hosts:
    n2:
      ansible_host: 198.18.10.11
  expect:
    - message: 'cluster_address = 198.18.10.11: is the address of n1, n2 at once'
      fix: give each host its own address

- name: IPv6 between the nodes
  hosts:
    n2:
      ansible_host: fd00:198:18:10::12
  expect:
    - message: 'ansible_host of n2 = fd00:198:18:10::12: is an IPv6 address, but the nodes use IPv4 between each other'
      fix: set cluster_address of n2 to its IPv4 address; to serve users over IPv6, set vip_ipv6

- name: host names of a company
  add_hosts:
    lf4.corp.example.org: {ansible_host: 198.18.10.14}
    LF_5: {ansible_host: 198.18.10.15}
    198.18.10.16: {ansible_host: null}
  groups:
    cluster: [n1, n2, n3, lf4.corp.example.org, LF_5, 198.18.10.16]
  expect: []

- name: host names that PostgreSQL cannot tell apart
  add_hosts:
    N1: {ansible_host: 198.18.10.14}
    node 5: {ansible_host: 198.18.10.15}
  groups:
    cluster: [n1, n2, n3, N1, node 5]
  expect:
    - message: "inventory_hostname = N1: differs from n1 only in case or punctuation, which PostgreSQL's replication slots ignore"
      fix: give the host another name in the inventory, and put this one into ansible_host

- name: priority that the health agent cannot lower
  hosts:
    n1:
      vip_base_priority: 100
  expect:
    - message: 'vip_base_priority of n1 = 100: has to be between 101 and 214, so that the health agent''s weights
        keep it within VRRP''s range'
      fix: choose one in that range, or remove it and let the order in the inventory decide

- name: same priority twice
  hosts:
    n1:
      vip_base_priority: 150
    n2:
      vip_base_priority: 150
  expect:
    - message: 'vip_base_priority = 150: is the priority of n1, n2 at once, so both would claim the virtual IP'
      fix: give each balancer its own priority; by their order in the inventory they have 200, 185, 170

- name: priority that another balancer has by default
  hosts:
    n1:
      vip_base_priority: 170
  expect:
    - message: 'vip_base_priority = 170: is the priority of n1, n3 at once, so both would claim the virtual IP'
      fix: give each balancer its own priority; by their order in the inventory they have 200, 185, 170

- name: priority too far above the others' defaults
  hosts:
    n1:
      vip_base_priority: 210
  expect:
    - message: 'vip_base_priority = n1 210, n2 185, n3 170: are 40 or more apart, but holding the virtual IP adds
        only 40: a balancer that returns would take it back'
      fix: keep them less than 40 apart; by their order in the inventory they have 200, 185, 170
