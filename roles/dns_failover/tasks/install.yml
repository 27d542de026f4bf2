---
- name: Install PowerDNS
  when: dns_failover_mode == 'powerdns'
  block:
    - name: Look for an existing PowerDNS configuration
      ansible.builtin.stat:
        path: "{{ item }}"
        get_checksum: false
      loop: [/etc/powerdns/pdns.conf, /etc/powerdns/langflow-ha]
      register: __dns_failover_existing

    - name: Refuse to replace a PowerDNS that the kit did not install
      ansible.builtin.assert:
        that: __dns_failover_existing.results[1].stat.exists or not __dns_failover_existing.results[0].stat.exists
        fail_msg: >-
          {{ inventory_hostname }} already has a PowerDNS, whose /etc/powerdns/pdns.conf would be replaced. Choose another host, purge the
          package pdns-server, or update that server with dns_failover_mode: rfc2136.
        quiet: true

    # The directory marks this PowerDNS as the kit's, so it must exist before the package does.
    - name: Create the directories for the zone and the PowerDNS drop-in
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        owner: root
        group: root
        mode: "0755"
      loop: [/etc/powerdns/langflow-ha, /etc/systemd/system/pdns.service.d, /usr/local/libexec]

    # policy-rc.d stops the package from starting PowerDNS on all addresses.
    - name: Install PowerDNS without starting the service
      ansible.builtin.apt:
        name: [bind9-dnsutils, pdns-backend-bind, pdns-server]
        state: present
        install_recommends: false
        update_cache: true
        cache_valid_time: 3600
        policy_rc_d: 101
        lock_timeout: 600

    - name: Install the checker for PowerDNS files
      ansible.builtin.copy:
        src: pdns-check
        dest: /usr/local/libexec/langflow-ha-pdns-check
        owner: root
        group: root
        mode: "0755"

- name: Install the DNS updater
  when: dns_failover_mode == 'rfc2136'
  block:
    - name: Install dig and nsupdate
      ansible.builtin.apt:
        name: [bind9-dnsutils]
        state: present
        install_recommends: false
        update_cache: true
        cache_valid_time: 3600
        lock_timeout: 600

    - name: Create the group of the DNS updater
      ansible.builtin.group:
        name: langflow-ha-dns
        system: true

    - name: Create the user of the DNS updater
      ansible.builtin.user:
        name: langflow-ha-dns
        group: langflow-ha-dns
        system: true
        home: /nonexistent
        create_home: false
        shell: /usr/sbin/nologin

    - name: Create the directory of the DNS updater
      ansible.builtin.file:
        path: /etc/langflow-ha-dns
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Install the kit's programs
      ansible.builtin.import_role:
        name: node_code
        rolespec_validate: false
