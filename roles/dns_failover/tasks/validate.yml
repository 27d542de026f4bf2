---
- name: Validate the public name, the sites and the TTL
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ dns_failover_sites | length == 2 }}"
      message: DNS failover needs two sites, and this inventory describes one. Set peer_inventory (docs/sites.md).
    - that: "{{ dns_failover_name is match(__dns_failover_domain) and not dns_failover_name | is_address }}"
      message: "The public name is '{{ dns_failover_name }}', which is not a DNS name. Set vip_fqdn to the name that users type."
    - that: "{{ 1 <= dns_failover_ttl | int <= 3600 }}"
      message: "dns_failover_ttl is {{ dns_failover_ttl }}. Set 1 to 3600 seconds."
    - that: "{{ dns_failover_near | map(attribute='site') is subset(dns_failover_sites | map(attribute='name')) }}"
      message: >-
        dns_failover_near names the sites {{ dns_failover_near | map(attribute='site') | join(', ') }}.
        Use only {{ __dns_failover_sites | map(attribute='name') | join(' and ') }}.
    - that: "{{ dns_failover_mode != 'rfc2136' or dns_failover_near | length == 0 }}"
      message: dns_failover_near is set, but the mode rfc2136 gives all clients the same answer. Remove it, or use the mode powerdns.
  loop_control:
    label: "{{ item.message | truncate(40) }}"

# pdnsutil does not evaluate LUA records, and a malformed network would make PowerDNS answer SERVFAIL.
- name: Parse the networks of dns_failover_near
  ansible.builtin.command:
    argv: [/usr/bin/python3, -c, "import ipaddress, sys; print(ipaddress.ip_network(sys.argv[1]))", "{{ item }}"]
    expand_argument_vars: false
  loop: "{{ __dns_failover_networks }}"
  register: __dns_failover_parsed
  check_mode: false
  changed_when: false
  failed_when: false

- name: Validate the networks of dns_failover_near
  ansible.builtin.assert:
    that: item.rc == 0 and item.item is match('[0-9a-fA-F:.]+(/[0-9]+)?$')
    fail_msg: "dns_failover_near contains '{{ item.item }}', which is not a network. Use CIDR form without host bits, such as 10.2.0.0/16."
    quiet: true
  loop: "{{ __dns_failover_parsed.results | default([]) }}"
  loop_control:
    label: "{{ item.item }}"

- name: Validate the RFC 2136 settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ dns_failover_rfc2136_server is match('[0-9A-Za-z:][0-9A-Za-z:.-]*$') }}"
      message: "dns_failover_rfc2136_server is '{{ dns_failover_rfc2136_server }}'. Set the address or name of the primary DNS server."
    - that: "{{ 1 <= dns_failover_rfc2136_port | int <= 65535 }}"
      message: "dns_failover_rfc2136_port is {{ dns_failover_rfc2136_port }}. Set 1 to 65535."
    - that: "{{ dns_failover_rfc2136_key_name is match(__dns_failover_domain) }}"
      message: "dns_failover_rfc2136_key_name is '{{ dns_failover_rfc2136_key_name }}'. Set the name that the key has on the DNS server."
  loop_control:
    label: "{{ item.message | truncate(40) }}"
  when: dns_failover_mode == 'rfc2136'

- name: Validate the secret of the TSIG key
  ansible.builtin.assert:
    that:
      - dns_failover_rfc2136_secret_key is match('[A-Za-z0-9+/]+={0,2}$')
      - dns_failover_rfc2136_secret_key | trim | length is divisibleby(4)
    fail_msg: dns_failover_rfc2136_secret_key is empty or not base64. Put the key's secret into the vault, as tsig-keygen prints it.
    quiet: true
  when: dns_failover_mode == 'rfc2136'
