---
# Deploys the whole site, from bare nodes to a serving cluster. A second run changes nothing.
# A play without a tag runs only in a run without --tags.
- name: "Checks: record the deployment start time"
  hosts: cluster
  gather_facts: false
  tasks:
    - name: Record the deployment start time
      ansible.builtin.set_fact:
        __run_began: "{{ now().timestamp() }}"

- name: "Checks: run the preflight checks"
  ansible.builtin.import_playbook: preflight.yml
  tags: [always]

# The roles need only the distribution facts. Disk and network facts would slow down every task.
- name: "Checks: gather facts and check that a run with tags is safe"
  hosts: cluster
  tags: [always]
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Cache the group members and the other site as facts
      ansible.builtin.set_fact:
        __members: "{{ __members_of_inventory }}"
        __peer: "{{ __peer_of_inventory }}"
      run_once: true # noqa: run-once[task]

    - name: Find the clients of an external database
      ansible.builtin.include_tasks: tasks/external_database.yml
      when: __external_database

    # Without them each role calls apt, which takes seconds. A run without tags gets them from the role base.
    - name: Read which packages are installed
      ansible.builtin.package_facts:
        manager: apt
      when: not __all_tags

    - name: Check that the shared settings are unchanged
      ansible.builtin.include_role:
        name: shared_settings
      when: not __all_tags

- name: "Checks: refuse a tenant that is missing from the inventory"
  hosts: langflow
  tags: [always]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Compare the node's tenants with the inventory
      ansible.builtin.include_role:
        name: tenant
        tasks_from: check

- name: "Checks: refuse MinIO downtime that was not accepted"
  hosts: minio
  tags: [minio]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Inspect the running MinIO process
      ansible.builtin.include_role:
        name: minio
        tasks_from: running

- name: "Checks: prove that every balancer can hold the VIP"
  hosts: balancer
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Test the VIP before the first deployment
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: prove
      when: "'vip_proof' not in preflight_skip | default([])"

- name: "Edge: retire former balancers"
  hosts: cluster:!balancer
  tags: [haproxy, keepalived]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Release the VIP and stop Keepalived
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: leave

    - name: Stop HAProxy
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: leave

- name: "Base: set up packages, certificates, firewall and host metrics"
  hosts: cluster
  become: true
  any_errors_fatal: true
  roles:
    - {role: base, tags: [base]}
    - {role: tls, tags: [tls]}
    - {role: firewall, tags: [firewall]}
    - {role: node_exporter, tags: [monitoring]}

- name: "Data: deploy the etcd cluster"
  hosts: etcd
  tags: [etcd]
  become: true
  any_errors_fatal: true
  roles:
    - role: etcd

# Before PostgreSQL, which waits for the guard's permit.
- name: "Data: deploy the guard that lets only one of two sites write"
  hosts: postgresql:langflow
  tags: [postgresql]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Install the node's langflow-ha command
      ansible.builtin.include_role:
        name: health_agent
        tasks_from: install
      when: __paired

    - name: Deploy or remove the site guard
      ansible.builtin.import_role:
        name: site_guard

- name: "Data: deploy the PostgreSQL cluster"
  hosts: postgresql
  tags: [postgresql]
  become: true
  any_errors_fatal: true
  roles:
    - role: postgresql

- name: "Data: deploy PgBouncer"
  hosts: postgresql:langflow
  tags: [postgresql]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Deploy PgBouncer
      ansible.builtin.include_role:
        name: pgbouncer
      when: __pgbouncer

- name: "Data: deploy Valkey and Sentinel"
  hosts: valkey
  tags: [valkey]
  become: true
  any_errors_fatal: true
  roles:
    - role: valkey

- name: "Data: deploy MinIO object storage"
  hosts: minio
  tags: [minio]
  become: true
  any_errors_fatal: true
  roles:
    - role: minio

- name: "Data: deploy the NFS server"
  hosts: nfs_server
  tags: [nfs]
  become: true
  any_errors_fatal: true
  roles:
    - role: nfs_server

- name: "Data: mount the NFS share for LangFlow and backups"
  hosts: langflow:postgresql
  tags: [nfs]
  become: true
  any_errors_fatal: true
  roles:
    - role: nfs_mount

- name: "Application: deploy LangFlow and the backend proxy"
  hosts: langflow
  tags: [langflow]
  become: true
  any_errors_fatal: true
  roles:
    - role: backend_proxy
    - role: sandbox
    - role: langflow
    - role: tenant
    - role: drain

- name: "Health: deploy the health agents"
  hosts: cluster
  # The agent's configuration depends on LangFlow's limits.
  tags: [health, langflow]
  become: true
  any_errors_fatal: true
  roles:
    - role: health_agent

- name: "Health: deploy PostgreSQL fast failover"
  hosts: etcd
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: fast_failover

- name: "Health: deploy the daemon that detects lost runs"
  hosts: langflow
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: background_runs

- name: "Health: deploy the status page"
  hosts: cluster
  tags: [health]
  become: true
  any_errors_fatal: true
  roles:
    - role: status_page

- name: "Edge: deploy oauth2-proxy for single sign-on"
  hosts: balancer
  tags: [haproxy]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Deploy oauth2-proxy
      ansible.builtin.include_role:
        name: oauth2_proxy
      when: __sso

- name: "Edge: deploy HAProxy and Keepalived"
  hosts: balancer
  become: true
  any_errors_fatal: true
  roles:
    - {role: haproxy, tags: [haproxy]}
    - {role: keepalived, tags: [keepalived], when: not __external_balancer}

# Backups need object storage, the backend proxies and the kit's node code, which the plays above deploy.
- name: "Backup: deploy the backup jobs"
  hosts: postgresql:database_clients
  tags: [backup]
  become: true
  any_errors_fatal: true
  roles:
    - role: backup

- name: "Data: deploy the copy of files between two sites"
  hosts: postgresql
  tags: [postgresql]
  become: true
  any_errors_fatal: true
  roles:
    - role: site_files

- name: "Data: schedule the deletion of old traces and messages"
  hosts: postgresql:database_clients
  tags: [postgresql]
  become: true
  any_errors_fatal: true
  roles:
    - role: retention

- name: "Monitoring: deploy the metrics exporters"
  hosts: cluster
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: exporters
    - role: langflow_exporter
    - role: gpu_metrics

- name: "Monitoring: deploy Prometheus, Alertmanager and Grafana"
  hosts: monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: alertmanager
    - role: prometheus
    - role: grafana

- name: "Monitoring: deploy the log stores"
  hosts: monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: log_store

- name: "Monitoring: deploy the log shippers"
  hosts: cluster
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: log_shipper

- name: "Monitoring: deploy the trace collectors"
  hosts: langflow:monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  roles:
    - role: trace_collector

- name: "Monitoring: retire former monitoring nodes"
  hosts: cluster:!monitoring
  tags: [monitoring]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Stop Prometheus, Alertmanager and Grafana
      ansible.builtin.include_role:
        name: removal
        tasks_from: moved
      vars:
        removal_moved_units: [prometheus-alertmanager.service, prometheus.service, langflow-ha-prometheus-long.service, grafana-server.service]

- name: "Rollout: reload services with renewed certificates"
  ansible.builtin.import_playbook: _reload_certificates.yml
  tags: [always]

- name: "Rollout: restart marked services one node at a time"
  ansible.builtin.import_playbook: restart_marked.yml
  tags: [always]

- name: "Rollout: remove the proxy and the Valkey user of a disabled sandbox"
  hosts: langflow:valkey
  tags: [langflow]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the egress proxy
      ansible.builtin.include_role:
        name: sandbox
        tasks_from: retire
      when: __sandbox_present.stat.exists | default(false)

    # Skipped with --limit or tags: a LangFlow that was left out still logs in as that user.
    - name: Remove the restricted Valkey user
      ansible.builtin.include_role:
        name: valkey
        tasks_from: remove_client
      when: __is.valkey and not __sandboxed and ansible_limit is not defined and __all_tags

- name: "Rollout: remove tenants from the nodes that they have left"
  hosts: langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the departed tenants
      ansible.builtin.include_role:
        name: tenant
        tasks_from: retire

# Skipped with --limit or tags: a LangFlow that was left out still uses PgBouncer.
- name: "Rollout: retire a disabled PgBouncer"
  hosts: postgresql:langflow
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Retire PgBouncer
      ansible.builtin.include_tasks: tasks/retire_pgbouncer.yml
      when: __pgbouncer_open and not __pgbouncer and ansible_limit is not defined and __all_tags

# Skipped with --limit or tags: a node that was left out may still connect without TLS.
- name: "Rollout: close the ports without TLS"
  hosts: cluster
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Close the ports without TLS
      ansible.builtin.include_tasks: tasks/close_clear_text.yml
      when: __clear_text_open and ansible_limit is not defined and __all_tags

- name: "Rollout: remove departed members from Sentinel"
  hosts: valkey
  tags: [valkey]
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Remove departed members from Sentinel
      ansible.builtin.include_role:
        name: valkey
        tasks_from: forget

# Skipped with --limit or tags: a LangFlow that was left out still uses the previous key.
- name: "Rollout: remove previous MinIO access keys"
  hosts: minio
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove previous MinIO access keys
      ansible.builtin.include_role:
        name: minio
        tasks_from: retire
      when: ansible_limit is not defined and __all_tags

- name: "Rollout: remove the programs of an earlier release"
  hosts: cluster
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Remove the programs of an earlier release
      ansible.builtin.include_role:
        name: node_code
        tasks_from: retire
      when: __all_tags

- name: "Backup: start the initial backups"
  hosts: postgresql:database_clients
  tags: [backup]
  become: true
  any_errors_fatal: true
  tasks:
    - name: Start the initial backups
      ansible.builtin.include_role:
        name: backup
        tasks_from: first
      when: backup_enabled

- name: "Checks: warn of flows and shares that need a decision"
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    - name: Look for flows that have the ID of a user
      ansible.builtin.import_tasks: tasks/find_flow_ids.yml

    - name: Look for shares that have no effect yet
      ansible.builtin.import_tasks: tasks/find_unconfirmed_shares.yml

- name: "Checks: verify the deployed site"
  ansible.builtin.import_playbook: verify.yml
  vars: {verify_providers_record: /run/langflow-ha-verified-release}

- name: "Checks: record the shared settings for runs with tags"
  hosts: cluster
  become: true
  gather_facts: false
  tasks:
    - name: Record the shared settings
      ansible.builtin.include_role:
        name: shared_settings
        tasks_from: record
      when: __all_tags

- name: "Monitoring: write the deployment duration metric"
  hosts: cluster
  become: true
  gather_facts: false
  tasks:
    - name: Write the deployment duration metric
      ansible.builtin.include_role:
        name: node_exporter
        tasks_from: duration
      vars:
        node_exporter_run_began: "{{ __run_began }}"

- name: "Result: show the URL and the verdict"
  hosts: balancer
  tags: [always]
  become: true
  gather_facts: false
  tasks:
    - name: Show the URL and the verdict
      ansible.builtin.include_role:
        name: status_page
        tasks_from: summary
      vars:
        status_page_site_url: "https://{{ __public_name }}"
      when: not ansible_check_mode
