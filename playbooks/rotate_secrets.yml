---
# Deploys new secret values under load: docs/secrets.md. --check shows what would change. If interrupted, run it again.
#   langflow-ha secrets rotate database valkey store --inventory inventories/mysite
#   ansible-playbook -i inventories/mysite playbooks/rotate_secrets.yml
# With two sites, run it at the writing site, at the standby site, and at the writing site again.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Check whether this is a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: >-
      {{ 'The kit cannot change its login: see docs/external-database.md#change-the-password.'
         if database_login_former is defined else '' }}

- name: "1. Run the rotation pre-checks"
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Check the order of the two sites
      ansible.builtin.include_tasks: tasks/rotation_order.yml
      when: __paired

    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: rotate_secrets

# The LangFlow role refuses to run during a canary or after an interrupted upgrade. Find that out before any server changes.
- name: "1a. Validate LangFlow's settings"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Validate the LangFlow settings and version
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ part }}"
      loop: [check, version]
      loop_control:
        loop_var: part

# Servers accept the new value before any client uses it, and the previous value until all clients have switched.
- name: "2a. Servers: update PostgreSQL"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: postgresql

- name: "2b. Servers: update Valkey"
  hosts: valkey
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: valkey

- name: "2c. Servers: update MinIO"
  hosts: minio
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: minio

- name: "2d. Servers: update LangFlow's superuser"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Change the password of LangFlow's superuser
      ansible.builtin.include_role:
        name: langflow
        tasks_from: superuser
      when: not __at_standby

- name: "3a. Clients: update LangFlow and the backend proxies"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backend_proxy
    - role: sandbox
    - role: langflow

- name: "3b. Clients: update the health agents"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: health_agent

- name: "3c. Clients: update the background runs daemon"
  hosts: langflow
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: background_runs

- name: "3d. Update the status page and HAProxy"
  hosts: balancer
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: status_page
    - role: haproxy

- name: "3e. Clients: update the backup and retention jobs and the file copy"
  hosts: postgresql:database_clients
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup
    - role: retention
    - role: site_files

- name: "3f. Clients: update the exporters"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: exporters
    - role: langflow_exporter

- name: "3g. Update Prometheus, Alertmanager, Grafana and the log stores"
  hosts: monitoring
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: alertmanager
    - role: prometheus
    - role: grafana
    - role: log_store

- name: "4. Restart marked services one node at a time"
  ansible.builtin.import_playbook: restart_marked.yml

- name: "5. Verify the new values before revoking the previous ones"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "6a. Revoke the previous PostgreSQL login"
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Revoke the previous PostgreSQL login
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: retire
      when: __rotation_ends

- name: "6b. Revoke the previous Valkey password"
  hosts: valkey
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Revoke the previous Valkey password
      ansible.builtin.include_role:
        name: valkey
        tasks_from: retire
      when: __rotation_revokes

- name: "6c. Revoke the previous MinIO access keys"
  hosts: minio
  become: true
  any_errors_fatal: true
  tasks:
    - name: Remove previous MinIO access keys
      ansible.builtin.include_role:
        name: minio
        tasks_from: retire
      when: __rotation_revokes

- name: "6d. Remove the previous values from the saved LangFlow settings"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Delete the saved settings of other LangFlow releases
      ansible.builtin.include_role:
        name: langflow
        tasks_from: retire
      when: __rotation_revokes

- name: "7. Remove the previous values from the vault"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Delete the previous secrets from the vault
      ansible.builtin.include_role:
        name: rotate_secrets
        tasks_from: forget
      when: __rotation_ends

    - name: Record the progress of the two sites
      ansible.builtin.include_tasks: tasks/rotation_record.yml
      when: __paired and not ansible_check_mode

- name: "8. Update the configuration backup with the new vault"
  hosts: postgresql:database_clients
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  roles:
    - role: backup

- name: "9. Verify the site"
  ansible.builtin.import_playbook: verify.yml
  vars: {__verify_providers: false}

- name: "10. Record the secrets for runs with tags"
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_facts: false
  tasks:
    - name: Record the deployed secrets
      ansible.builtin.include_role:
        name: shared_settings
        tasks_from: update
      vars:
        shared_settings_deployed: secrets

- name: Name the next step for the other site
  ansible.builtin.import_playbook: _tell_other_site.yml
  vars:
    other_site_playbook: rotate_secrets.yml
    other_site_reason: >-
      The rotation is not finished.
      {{ 'The writing site must revoke the previous values.' if __at_standby
         else 'Continue now: until the standby site has the new secrets, its replication cannot reconnect after an interruption.' }}
  when: not __rotation_ends
