---
# Brings new values of secrets to the nodes, under load: docs/secrets.md. --check says what would change; interrupted, run it again.
#   langflow-ha secrets rotate database valkey store --inventory inventories/mysite
#   ansible-playbook -i inventories/mysite playbooks/rotate_secrets.yml
- name: Refuse --limit
  ansible.builtin.import_playbook: whole_site.yml

- name: "1. Look and judge"
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Look at the cluster
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: rotate_secrets

# While a canary runs, or an upgrade was cut off, LangFlow's role refuses: better now than when the servers have changed.
- name: "1a. Judge LangFlow's settings"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Refuse settings that LangFlow could not start with
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control:
        loop_var: part

# A server accepts the new value before anybody uses it, and the former one until everybody does.
- name: "2a. Servers: database"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: postgresql

- name: "2b. Servers: queue"
  hosts: valkey
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: valkey

- name: "2c. Servers: object store"
  hosts: minio
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: minio

- name: "2d. Servers: LangFlow's superuser"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Change the password, as that user
      ansible.builtin.include_role:
        name: langflow
        tasks_from: superuser

- name: "3a. Clients: LangFlow and its proxies"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backend_proxy
    - role: langflow

- name: "3b. Clients: health agents"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: health_agent

- name: "3c. Clients: background runs"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: background_runs

- name: "3d. Status page, balancers"
  hosts: balancer
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: status_page
    - role: haproxy

- name: "3e. Clients: backups"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup

- name: "3f. Clients: exporters"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: exporters
    - role: langflow_exporter

- name: "3g. Prometheus, Alertmanager, Grafana, log stores"
  hosts: monitoring
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: alertmanager
    - role: prometheus
    - role: grafana
    - role: log_store

- name: "4. Restart what the changes above marked, one node at a time"
  ansible.builtin.import_playbook: restart_marked.yml

- name: "5. Prove that the new values work, before the former ones end"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "6a. The former values end: database"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: retire

- name: "6b. The former values end: queue"
  hosts: valkey
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: valkey
        tasks_from: retire

- name: "6c. The former values end: object store"
  hosts: minio
  become: true
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: minio
        tasks_from: retire

- name: "6d. The former values end: kept settings of LangFlow"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Retire
      ansible.builtin.include_role:
        name: langflow
        tasks_from: retire

- name: "7. The former values end: the vault"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Forget
      ansible.builtin.include_role:
        name: rotate_secrets
        tasks_from: forget

- name: "8. The saved configuration follows the vault"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup

- name: "9. Verify"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}
