---
# Otherwise a key with too few permissions would be noticed only during an outage.
- name: Check that the DNS server accepts the updates
  ansible.builtin.command:
    argv: "{{ __dns_failover_update + ['--check'] }}"
  changed_when: false
  when: dns_failover_mode == 'rfc2136' and not ansible_check_mode

# In check mode on a new host, the unit does not exist yet.
- name: Look for the unit of DNS failover
  ansible.builtin.stat:
    path: "{{ '/usr/lib/systemd/system/pdns.service' if dns_failover_mode == 'powerdns' else '/etc/systemd/system/langflow-ha-dns.timer' }}"
  register: __dns_failover_unit
  when: ansible_check_mode

- name: Start and enable PowerDNS or the timer of the DNS updater
  systemd_unit:
    name: "{{ 'pdns.service' if dns_failover_mode == 'powerdns' else 'langflow-ha-dns.timer' }}"
    enabled: true
    state: started
    daemon_reload: true
  when:
    - dns_failover_mode != 'external'
    - not ansible_check_mode or __dns_failover_unit.stat.exists
