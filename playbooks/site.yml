---
# The whole site, from bare nodes to a cluster that answers. Running it again changes nothing.
# A play without a tag runs only in a run without --tags.
- name: "0. Look at the clock"
  hosts: cluster
  gather_facts: false
  tasks:
    - name: Remember when the run began
      ansible.builtin.set_fact:
        __run_began: "{{ now().timestamp() }}"

- name: "1. Preflight"
  ansible.builtin.import_playbook: preflight.yml
  tags: [always]

# The roles ask for the distribution only; disks and networks would be carried along through every task.
- name: "1a. Facts, and whether a run with tags is safe"
  hosts: cluster
  tags: [always]
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Keep the groups' members as a fact
      ansible.builtin.set_fact:
        __members: "{{ __members_of_inventory }}"
      run_once: true # noqa: run-once[task]

    - name: Check that the shared settings are unchanged
      ansible.builtin.include_role:
        name: shared_settings
      when: not __all_tags

- name: "1b. No pause of files that nobody has agreed to"
  hosts: minio
  tags: [minio]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Look at what runs
      ansible.builtin.include_role:
        name: minio
        tasks_from: running

- name: "2a. Former balancers leave the virtual IP to the others"
  hosts: cluster:!balancer
  tags: [haproxy, keepalived]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Give the address up
      ansible.builtin.include_role:
        name: keepalived
        tasks_from: leave

    - name: Balance no more
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: leave

- name: "2b. Ground: packages, certificates, packet filter, host metrics"
  hosts: cluster
  become: true
  any_errors_fatal: true
  roles:
    - {role: base, tags: [base]}
    - {role: tls, tags: [tls]}
    - {role: firewall, tags: [firewall]}
    - {role: node_exporter, tags: [monitoring]}

- name: "3a. Consensus"
  hosts: etcd
  tags: [etcd]
  become: true
  any_errors_fatal: true
  roles:
    - role: etcd

- name: "3b. Database"
  hosts: postgresql
  tags: [postgresql]
  become: true
  any_errors_fatal: true
  roles:
    - role: postgresql

- name: "4. Queue and rate limits"
  hosts: valkey
  tags: [valkey]
  become: true
  any_errors_fatal: true
  roles:
    - role: valkey

- name: "5a. Files: object store"
  hosts: minio
  tags: [minio]
  become: true
  any_errors_fatal: true
  roles:
    - role: minio

- name: "5b. Files: NFS server"
  hosts: nfs_server
  tags: [nfs]
  become: true
  any_errors_fatal: true
  roles:
    - role: nfs_server

- name: "5c. Files: the share, for LangFlow and for the backups"
  hosts: langflow:postgresql
  tags: [nfs]
  become: true
  any_errors_fatal: true
  roles:
    - role: nfs_mount

- name: "6. LangFlow"
  hosts: langflow
  tags: [langflow]
  become: true
  any_errors_fatal: true
  roles:
    - role: backend_proxy
    - role: langflow

- name: "7a. Health agents"
  hosts: cluster
  # The agent follows LangFlow's limits.
  tags: [health, langflow]
  become: true
  any_errors_fatal: true
  roles:
    - role: health_agent

- name: "7b. Fast failover of the database"
  hosts: etcd
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: fast_failover

- name: "7c. Background runs of a LangFlow that is gone"
  hosts: langflow
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: background_runs

- name: "7d. Status page"
  hosts: cluster
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: status_page

- name: "7e. Balancers and the virtual IP"
  hosts: balancer
  become: true
  any_errors_fatal: true
  roles:
    - {role: haproxy, tags: [haproxy]}
    - {role: keepalived, tags: [keepalived]}

# After the store, the proxies and the code that they need; before it there is nothing to save.
- name: "7f. Backups"
  hosts: postgresql
  tags: [backup]
  become: true
  any_errors_fatal: true
  roles:
    - role: backup

- name: "7g. Exporters"
  hosts: cluster
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: exporters
    - role: langflow_exporter
    - role: gpu_metrics

- name: "7h. Prometheus, Alertmanager and Grafana"
  hosts: monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: alertmanager
    - role: prometheus
    - role: grafana

- name: "7i. Log stores"
  hosts: monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: log_store

- name: "7j. Logs of all nodes to the stores"
  hosts: cluster
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: log_shipper

- name: "7k. Traces"
  hosts: langflow:monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: trace_collector

- name: "7l. Monitoring that has moved away"
  hosts: cluster:!monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop what would go on alerting
      ansible.builtin.include_role:
        name: removal
        tasks_from: moved
      vars:
        removal_moved_units: [prometheus-alertmanager.service, prometheus.service, langflow-ha-prometheus-long.service, grafana-server.service]

- name: "8a. Reload what shows a renewed certificate"
  ansible.builtin.import_playbook: reload_certificates.yml
  tags: [always]

- name: "8b. Restart what the changes above marked, one node at a time"
  ansible.builtin.import_playbook: restart_marked.yml
  tags: [always]

- name: "8a. Sentinels forget who is gone for good"
  hosts: valkey
  tags: [valkey]
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Forget
      ansible.builtin.include_role:
        name: valkey
        tasks_from: forget

# Not with --limit or tags: a LangFlow that was left out still has the old key.
- name: "8c. Take former keys of the store away"
  hosts: minio
  become: true
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: minio
        tasks_from: retire
      when: ansible_limit is not defined and __all_tags

- name: "8d. First backups"
  hosts: postgresql
  tags: [backup]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Begin them
      ansible.builtin.include_role:
        name: backup
        tasks_from: first
      when: backup_enabled

- name: "9. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {verify_providers_record: /run/langflow-ha-verified-release}

- name: "9a. Record the shared settings, for runs with tags"
  hosts: cluster
  become: true
  gather_facts: false
  tasks:
    - name: Record the shared settings
      ansible.builtin.include_role:
        name: shared_settings
        tasks_from: record
      when: __all_tags

- name: "10. Leave how long it took as a metric"
  hosts: cluster
  become: true
  gather_facts: false
  tasks:
    - name: Leave it
      ansible.builtin.include_role:
        name: node_exporter
        tasks_from: timed
      vars:
        node_exporter_run_began: "{{ __run_began }}"
