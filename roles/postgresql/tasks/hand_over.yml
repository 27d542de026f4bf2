---
# Switches over from the leader to postgresql_successor or the synchronous standby. Does nothing on other members, even unhealthy ones.
- name: Read this PostgreSQL member's role
  ansible.builtin.import_tasks: role.yml

- name: Move the PostgreSQL leader role off this member
  when:
    - __postgresql_leads
    - not ansible_check_mode
  block:
    - name: Wait until the PostgreSQL cluster is healthy
      ansible.builtin.include_tasks: wait.yml

    - name: Read the active corrections of Patroni
      ansible.builtin.slurp:
        src: /run/patroni/corrections.json
      register: __postgresql_corrections
      failed_when: false

    - name: Switch over if the PostgreSQL cluster has another member
      when: __postgresql_cluster.json.members | length > 1
      block:
        # The inventory's password may have been rotated since the last run, so use the node's.
        - name: Read the password of Patroni's API
          ansible.builtin.slurp:
            src: /etc/patroni/patronictl.yaml
          register: __postgresql_ctl
          no_log: "{{ postgresql_no_log }}"

        - name: Run the pre-switchover tasks
          ansible.builtin.include_tasks: "{{ postgresql_before_hand_over }}"
          when: postgresql_before_hand_over | length > 0 and not __postgresql_drains

        # Uses the REST API, because patronictl's slow start on a busy node would lengthen the wait for clients.
        - name: Request the switchover from Patroni
          ansible.builtin.uri:
            url: "{{ __postgresql_rest_url }}/switchover"
            method: POST
            body_format: json
            body:
              leader: "{{ postgresql_node_name }}"
              # A standby cluster has no synchronous standby.
              candidate: >-
                {{ postgresql_successor
                   or (members | selectattr('role', 'in', ['sync_standby', 'quorum_standby']) | list
                       + members | selectattr('role', 'eq', 'replica') | selectattr('state', 'eq', 'streaming') | list)[0].name }}
            url_username: "{{ login.username }}"
            url_password: "{{ login.password }}"
            force_basic_auth: true
            ca_path: "{{ postgresql_tls_ca_file }}"
            client_cert: "{{ postgresql_tls_certificate_file }}"
            client_key: "{{ postgresql_tls_key_file }}"
            return_content: true
            # Patroni itself waits at least 20 s for the new leader.
            timeout: 90
          vars:
            members: "{{ __postgresql_cluster.json.members }}"
            login: "{{ (__postgresql_ctl.content | b64decode | from_yaml).restapi.authentication }}"
          changed_when: true
      always:
        - name: Run the post-switchover tasks
          ansible.builtin.include_tasks: "{{ postgresql_after_hand_over }}"
          when: postgresql_after_hand_over | length > 0 and not __postgresql_drains

    - name: Wait until this PostgreSQL member streams from the new leader
      ansible.builtin.include_tasks: wait.yml
