---
# Prepares tests/test_dns.py. The witness gets PowerDNS, and on loopback a caching resolver and a BIND as the company's DNS server.
- name: Prepare the witness for the DNS tests
  hosts: witness
  gather_facts: false
  vars:
    lab_directory: "{{ inventory_dir | dirname }}"
    inventories: ["{{ lab_directory }}/inventory", "{{ lab_directory }}/inventory-south"]
    tsig_secret: "{{ lookup('ansible.builtin.password', lab_directory ~ '/tsig-password', length=32) | b64encode }}"
  tasks:
    - name: Install BIND and Unbound without starting the services
      ansible.builtin.apt:
        name: [bind9, bind9-dnsutils, unbound]
        install_recommends: false
        update_cache: true
        cache_valid_time: 3600
        policy_rc_d: 101
        lock_timeout: 600

    - name: Write the company's zone
      ansible.builtin.copy:
        content: |
          $TTL 15
          @ SOA ns hostmaster 1 3600 600 604800 15
          @ NS ns
          ns A 127.0.0.1
        dest: /var/lib/bind/sites.test.zone
        owner: bind
        mode: "0644"
        force: false

    # Without recursion and validation, BIND asks no root server.
    - name: Configure BIND
      ansible.builtin.copy:
        content: |
          options {
              directory "/var/cache/bind";
              listen-on port 5302 { 127.0.0.1; };
              listen-on-v6 { none; };
              recursion no;
              dnssec-validation no;
              notify no;
          };
          key "langflow-ha" { algorithm hmac-sha256; secret "{{ tsig_secret }}"; };
          zone "sites.test" {
              type primary;
              file "/var/lib/bind/sites.test.zone";
              update-policy {
                  grant langflow-ha name langflow.sites.test. A AAAA;
                  grant langflow-ha name _failover.langflow.sites.test. TXT;
              };
          };
        dest: /etc/bind/named.conf
        group: bind
        mode: "0640"
        validate: named-checkconf %s
      no_log: true
      notify: Restart BIND and Unbound

    # Unbound refuses all other names, so it asks no root server.
    - name: Configure Unbound
      ansible.builtin.copy:
        content: |
          server:
              interface: 127.0.0.1@5301
              module-config: iterator
              do-not-query-localhost: no
              local-zone: "." refuse
              local-zone: "langflow.sites.test." transparent
          stub-zone:
              name: "langflow.sites.test."
              stub-addr: {{ ansible_host }}
        dest: /etc/unbound/unbound.conf
        mode: "0644"
        validate: unbound-checkconf %s
      notify: Restart BIND and Unbound

    # `lab up` rewrites hosts.yml, so the group has its own file.
    - name: Add the group dns to both inventories
      ansible.builtin.copy:
        content: "{{ {'dns': {'hosts': {inventory_hostname: {}}}} | to_nice_yaml }}"
        dest: "{{ item }}/dns.yml"
        mode: "0644"
      loop: "{{ inventories }}"
      delegate_to: localhost

    - name: Add the DNS settings to both inventories
      ansible.builtin.copy:
        content: |
          dns_failover_rfc2136_server: 127.0.0.1
          dns_failover_rfc2136_port: 5302
          dns_failover_rfc2136_secret_key: "{{ tsig_secret }}"
        dest: "{{ item }}/group_vars/all/dns.yml"
        mode: "0600"
      loop: "{{ inventories }}"
      delegate_to: localhost
      no_log: true

    - name: Load the new group
      ansible.builtin.meta: refresh_inventory
  handlers:
    - name: Restart BIND and Unbound
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: restarted
      loop: [named.service, unbound.service]

- name: Deploy PowerDNS
  ansible.builtin.import_playbook: ../../playbooks/dns.yml
