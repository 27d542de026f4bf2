---
# Reloads the services that keep a certificate in memory, on the nodes in the group certificate_renewed. etcd, the exporters,
# Prometheus and Alertmanager read theirs for every connection. MinIO checks for a new one every minute.
- name: "Reload: PostgreSQL and Patroni"
  hosts: certificate_renewed:&postgresql
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Reload the PostgreSQL and Patroni certificate
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: reload

    - name: Reload the PgBouncer certificate
      ansible.builtin.include_role:
        name: pgbouncer
        tasks_from: reload
      when: __pgbouncer

- name: "Reload: Valkey and Sentinel"
  hosts: certificate_renewed:&valkey
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Reload the certificate of Valkey and Sentinel
      ansible.builtin.include_role:
        name: valkey
        tasks_from: reload

- name: "Reload: backend proxies"
  hosts: certificate_renewed:&langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Reload the backend proxy's certificate
      ansible.builtin.include_role:
        name: backend_proxy
        tasks_from: reload

- name: "Reload: HAProxy"
  hosts: certificate_renewed:&balancer
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Reload HAProxy
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: reload

# The unit of the log store's proxy names the certificate, so the role restarts it. Log shippers resend interrupted requests.
# The Grafana role restarts Grafana if the certificate is newer than the process.
- name: "Reload: log store proxies and Grafana"
  hosts: certificate_renewed:&monitoring
  become: true
  any_errors_fatal: true
  roles:
    - role: log_store
    - role: grafana

# The collector's unit also names the certificate. The role does nothing on a node without a collector.
- name: "Reload: trace collectors"
  hosts: certificate_renewed
  become: true
  any_errors_fatal: true
  roles:
    - role: trace_collector

- name: "Reload: verify that every daemon serves the renewed certificate"
  hosts: certificate_renewed
  become: true
  any_errors_fatal: true
  tasks:
    - name: Verify the served certificates
      ansible.builtin.include_role:
        name: tls
        tasks_from: prove
