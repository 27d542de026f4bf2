---
- name: Apply the pending restart of PowerDNS
  ansible.builtin.meta: flush_handlers

- name: Check that PowerDNS answers with the address of a site
  ansible.builtin.command:
    argv: [dig, -r, +short, "@{{ dns_failover_address }}", -q, "{{ __dns_failover_zone }}.", -t, A]
  register: __dns_failover_answer
  changed_when: false
  until: __dns_failover_answer.stdout_lines | intersect(dns_failover_sites | map(attribute='addresses') | flatten) | length > 0
  retries: 5
  delay: 1
