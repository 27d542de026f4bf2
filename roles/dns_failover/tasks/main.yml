---
- name: Validate the DNS failover settings
  ansible.builtin.import_tasks: validate.yml

- name: Install DNS failover
  ansible.builtin.import_tasks: install.yml

- name: Configure DNS failover
  ansible.builtin.import_tasks: configure.yml

- name: Run DNS failover
  ansible.builtin.import_tasks: service.yml

- name: Check for a pending restart of PowerDNS
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files:
      - /etc/powerdns/pdns.conf
      - /etc/powerdns/langflow-ha/named.conf
      - /etc/powerdns/langflow-ha/public.zone
      - /etc/systemd/system/pdns.service.d/langflow-ha.conf
    unread_since: /run/systemd/units/invocation:pdns.service
    unread_notify: Restart PowerDNS
  when: dns_failover_mode == 'powerdns'

- name: Verify PowerDNS
  ansible.builtin.import_tasks: verify.yml
  when: dns_failover_mode == 'powerdns' and not ansible_check_mode

# This comes last, so that a new mode that fails leaves the previous one running.
- name: Remove the other modes of DNS failover
  ansible.builtin.import_tasks: remove.yml
