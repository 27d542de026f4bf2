---
# Virtual addresses.
# Each case is a patch of good.yml, with every finding that preflight must report.
- name: no prefix length
  set:
    vip_ipv4: 198.18.10.100
    vip_ipv6: fd00:198:18:10::100
  expect: []

- name: malformed IPv4
  set:
    vip_ipv4: 198.18.10.300/24
  expect:
    - message: 'vip_ipv4 = 198.18.10.300/24: is not an IPv4 address'
      fix: write it like 198.18.10.100/24

- name: malformed IPv6
  set:
    vip_ipv6: fd00::10::100/64
  expect:
    - message: 'vip_ipv6 = fd00::10::100/64: is not an IPv6 address'
      fix: write it like fd00:198:18:10::100/64

- name: IPv4 where IPv6 belongs
  set:
    vip_ipv6: 198.18.10.101/24
  expect:
    - message: 'vip_ipv6 = 198.18.10.101/24: is not an IPv6 address'
      fix: write it like fd00:198:18:10::100/64

- name: a node's address
  set:
    vip_ipv4: 198.18.10.12/24
  expect:
    - message: 'vip_ipv4 = 198.18.10.12/24: is also the address of n2'
      fix: choose an address that no machine has

- name: outside the subnet
  set:
    vip_ipv4: 198.18.99.100/24
  expect:
    - message: 'vip_ipv4 = 198.18.99.100/24: its subnet 198.18.99.0/24 does not contain the address of n1 198.18.10.11,
        n2 198.18.10.12, n3 198.18.10.13, so the virtual IP would be unreachable there'
      fix: choose the virtual address and its prefix from the balancers' subnet, or set vip_interface to the balancers'
        interface in the virtual IP's subnet

- name: one balancer in another subnet
  hosts:
    n3:
      ansible_host: 198.18.20.13
  expect:
    - message: 'vip_ipv4 = 198.18.10.100/24: its subnet 198.18.10.0/24 does not contain the address of n3 198.18.20.13,
        so the virtual IP would be unreachable there'
      fix: choose the virtual address and its prefix from the balancers' subnet, or set vip_interface to the balancers'
        interface in the virtual IP's subnet

- name: another subnet is good where the interface is named
  hosts:
    n1:
      vip_interface: eth1
    n2:
      vip_interface: eth1
  set:
    vip_ipv4: 198.18.99.100/24
  expect:
    - message: 'vip_ipv4 = 198.18.99.100/24: its subnet 198.18.99.0/24 does not contain the address of n3 198.18.10.13,
        so the virtual IP would be unreachable there'
      fix: choose the virtual address and its prefix from the balancers' subnet, or set vip_interface to the balancers'
        interface in the virtual IP's subnet

- name: broadcast address
  set:
    vip_ipv4: 198.18.10.255/24
  expect:
    - message: 'vip_ipv4 = 198.18.10.255/24: is the broadcast address of 198.18.10.0/24'
      fix: choose a free address in the balancers' subnet

- name: network address
  set:
    vip_ipv4: 198.18.10.0/24
  expect:
    - message: 'vip_ipv4 = 198.18.10.0/24: is the network address of 198.18.10.0/24'
      fix: choose a free address in the balancers' subnet

- name: host prefix
  set:
    vip_ipv4: 198.18.10.100/32
  expect:
    - message: 'vip_ipv4 = 198.18.10.100/32: has the prefix /32, so no node can be in its subnet'
      fix: choose a free address in the balancers' subnet

- name: router id out of range
  set:
    vip_router_id: 256
  expect:
    - message: 'vip_router_id = 256: a VRRP router id is between 1 and 255'
      fix: choose one that no other VRRP pair in this subnet uses

- name: name with scheme
  set:
    vip_fqdn: https://langflow.example.org/
  expect:
    - message: 'vip_fqdn = https://langflow.example.org/: is not a host name'
      fix: write the bare name, without https:// and path, such as langflow.example.org

- name: name is a foreign address
  set:
    vip_fqdn: 203.0.113.7
  expect:
    - message: 'vip_fqdn = 203.0.113.7: is an IP address, but not one of the site''s virtual IPs (198.18.10.100,
        fd00:198:18:10::100)'
      fix: use the site's public host name, or leave it empty

- name: two sites with one virtual address and router id
  add_hosts:
    m1:
      ansible_host: 198.18.10.21
      site_name: green
    m2:
      ansible_host: 198.18.10.22
      site_name: green
    m3:
      ansible_host: 198.18.10.23
      site_name: green
  groups:
    cluster:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    balancer:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    langflow:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    etcd:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    postgresql:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    valkey:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    minio:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
  expect:
    - message: 'vip_ipv4 = 198.18.10.100/24: is the virtual address of the sites blue and green at once'
      fix: give each site its own
    - message: 'vip_router_id = 51: the sites blue and green share the subnet 198.18.10.0/24 and this router id,
        so each would take the other''s VRRP advertisements for its own'
      fix: give each site its own router id
    - message: 'vip_ipv6 = fd00:198:18:10::100/64: is the virtual address of the sites blue and green at once'
      fix: give each site its own

- name: two sites in one subnet with one router id
  add_hosts:
    m1:
      ansible_host: 198.18.10.21
      site_name: green
      vip_ipv4: 198.18.10.101/24
      vip_ipv6: ''
    m2:
      ansible_host: 198.18.10.22
      site_name: green
      vip_ipv4: 198.18.10.101/24
      vip_ipv6: ''
    m3:
      ansible_host: 198.18.10.23
      site_name: green
      vip_ipv4: 198.18.10.101/24
      vip_ipv6: ''
  groups:
    cluster:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    balancer:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    langflow:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    etcd:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    postgresql:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    valkey:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
    minio:
      - n1
      - n2
      - n3
      - m1
      - m2
      - m3
  expect:
    - message: 'vip_router_id = 51: the sites blue and green share the subnet 198.18.10.0/24 and this router id,
        so each would take the other''s VRRP advertisements for its own'
      fix: give each site its own router id
