---
- name: Configure PowerDNS
  when: dns_failover_mode == 'powerdns'
  block:
    - name: Write the zone of the public name
      service_file:
        src: public.zone.j2
        dest: /etc/powerdns/langflow-ha/public.zone
        owner: root
        group: root
        mode: "0644"
        validate: /usr/local/libexec/langflow-ha-pdns-check zone %s {{ __dns_failover_zone }}
      notify: Restart PowerDNS

    - name: Write the zone list of PowerDNS
      service_file:
        src: named.conf.j2
        dest: /etc/powerdns/langflow-ha/named.conf
        owner: root
        group: root
        mode: "0644"
      notify: Restart PowerDNS

    - name: Write pdns.conf
      service_file:
        src: pdns.conf.j2
        dest: /etc/powerdns/pdns.conf
        owner: root
        group: root
        mode: "0644"
        validate: /usr/local/libexec/langflow-ha-pdns-check config %s
      notify: Restart PowerDNS

    - name: Write the drop-in of the PowerDNS unit
      service_file:
        src: pdns.unit.conf.j2
        dest: /etc/systemd/system/pdns.service.d/langflow-ha.conf
        owner: root
        group: root
        mode: "0644"
      notify: Restart PowerDNS

# Each run of the updater reads these files, so nothing needs a restart.
- name: Configure the DNS updater
  when: dns_failover_mode == 'rfc2136'
  block:
    - name: Write the TSIG key
      ansible.builtin.template:
        src: tsig.key.j2
        dest: /etc/langflow-ha-dns/tsig.key
        owner: root
        group: langflow-ha-dns
        mode: "0640"
      no_log: "{{ dns_failover_no_log }}"

    - name: Write the settings of the DNS updater
      ansible.builtin.template:
        src: update.json.j2
        dest: /etc/langflow-ha-dns/update.json
        owner: root
        group: root
        mode: "0644"

    - name: Write the service and the timer of the DNS updater
      ansible.builtin.template:
        src: "{{ item }}.j2"
        dest: /etc/systemd/system/{{ item }}
        owner: root
        group: root
        mode: "0644"
      loop: [langflow-ha-dns.service, langflow-ha-dns.timer]
