---
# Restarts the components that handlers marked (group restart_<component>), one node at a time. Each restart waits until the
# component is healthy. A leader goes last and first switches over to a restarted node, so that its role moves only once.
- name: "Restart: health agents"
  hosts: restart_health_agent
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart the health agent
      ansible.builtin.include_role:
        name: health_agent
        tasks_from: restart

- name: Find the PostgreSQL primary
  hosts: restart_postgresql
  become: true
  tasks:
    - name: Group the PostgreSQL nodes by role
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: locate

# LangFlow may need the new parameters, such as more connections.
- name: "Restart: PostgreSQL with new parameters, the primary last"
  hosts: postgresql_leader_false:postgresql_leader_true
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart PostgreSQL
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: restart
      when: groups['restart_postgresql_parameters'] is defined

- name: Find the Valkey master
  hosts: restart_valkey
  become: true
  tasks:
    - name: Group the Valkey nodes by role
      ansible.builtin.include_role:
        name: valkey
        tasks_from: locate

- name: "Restart: Valkey, the master last"
  hosts: valkey_master_false:valkey_master_true
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart Valkey
      ansible.builtin.include_role:
        name: valkey
        tasks_from: restart

- name: "Restart: MinIO"
  hosts: restart_minio
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart MinIO
      ansible.builtin.include_role:
        name: minio
        tasks_from: restart

# NFS clients block during the restart and then resume, so no node is drained.
- name: "Restart: NFS server"
  hosts: restart_nfs_server
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart the NFS server
      ansible.builtin.include_role:
        name: nfs_server
        tasks_from: restart

- name: "Restart: NFS mounts that only backups use"
  hosts: restart_nfs_mount:!langflow
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Remount the NFS share for backups
      ansible.builtin.include_role:
        name: nfs_mount
        tasks_from: restart

- name: "Restart: LangFlow, backend proxy and NFS mount, with the node drained"
  hosts: restart_resumed:restart_langflow:restart_backend_proxy:restart_nfs_mount:&langflow
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart the services of the drained LangFlow node
      block:
        - name: Write the restart marker for an interrupted run
          ansible.builtin.include_role:
            name: langflow
            tasks_from: turn

        - name: Drain the LangFlow node
          ansible.builtin.include_tasks: tasks/drain.yml
          vars: {rolling: true}

        - name: Remount the NFS share for LangFlow
          ansible.builtin.include_role:
            name: nfs_mount
            tasks_from: restart
          when: inventory_hostname in groups['restart_nfs_mount'] | default([])

        - name: Restart the backend proxy
          ansible.builtin.include_role:
            name: backend_proxy
            tasks_from: restart
          when: inventory_hostname in groups['restart_backend_proxy'] | default([])

        # LangFlow survives a proxy restart and is ready again once the proxy has found the database.
        - name: Restart LangFlow, or wait for LangFlow after a proxy restart
          ansible.builtin.include_role:
            name: langflow
            tasks_from: >-
              {{ 'restart' if inventory_hostname in groups['restart_langflow'] | default([]) + groups['restart_nfs_mount'] | default([])
                 else 'start' }}

      # Also after a failure, so that no node stays drained. The balancers' health checks then decide.
      always:
        - name: Return the LangFlow node to traffic
          ansible.builtin.include_tasks: tasks/undrain.yml

        - name: Remove the restart marker
          ansible.builtin.include_role:
            name: langflow
            tasks_from: turn
          vars:
            langflow_turn_over: true

- name: "Restart: tenants, each drained by itself"
  hosts: restart_tenants
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart the node's marked tenants
      ansible.builtin.include_tasks: tasks/restart_tenant.yml
      loop: "{{ group_names | select('match', 'restart_tenant_') | map('replace', 'restart_tenant_', '') | list }}"
      loop_control:
        loop_var: tenant_name

# In a kit upgrade, clients restart before their servers, so that the new code handles the switchover and etcd's restart.
- name: "Restart: PostgreSQL, the primary last"
  hosts: postgresql_leader_false:postgresql_leader_true
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart PostgreSQL
      ansible.builtin.include_role:
        name: postgresql
        tasks_from: restart
      when: groups['restart_postgresql_parameters'] is undefined

- name: "Restart: etcd"
  hosts: restart_etcd
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    - name: Restart etcd
      ansible.builtin.include_role:
        name: etcd
        tasks_from: restart

- name: Find the VIP owner
  hosts: restart_keepalived:restart_haproxy
  become: true
  tasks:
    - name: Group the balancers by VIP ownership
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: locate

- name: "Restart: balancers, the VIP owner last"
  hosts: vip_owner_false:vip_owner_true
  become: true
  serial: 1
  any_errors_fatal: true
  tasks:
    # This moves the VIP within 0.1 s, so that no client reaches the restarting HAProxy.
    - name: Restart Keepalived
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: restart

    - name: Wait for the connections that HAProxy still serves
      ansible.builtin.include_role:
        name: "{{ __vip_role }}"
        tasks_from: drain
      when: inventory_hostname in groups['restart_haproxy'] | default([])

    - name: Restart HAProxy
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: restart
      when: inventory_hostname in groups['restart_haproxy'] | default([])
