---
# A leader gives way to its synchronous standby, or to the one that is named: postgresql_successor. Others are left alone, also sick ones.
- name: Read this member's role
  ansible.builtin.import_tasks: role.yml

- name: Hand over
  when:
    - __postgresql_leads
    - not ansible_check_mode
  block:
    - name: Wait until the cluster is whole
      ansible.builtin.include_tasks: wait.yml

    - name: Let another lead, where there is one
      when: __postgresql_cluster.json.members | length > 1
      block:
        # Not the inventory's: it may have been rotated since the last run.
        - name: Read the password of Patroni's API
          ansible.builtin.slurp:
            src: /etc/patroni/patronictl.yaml
          register: __postgresql_ctl
          no_log: "{{ postgresql_no_log }}"

        - name: Do what comes before it
          ansible.builtin.include_tasks: "{{ postgresql_before_hand_over }}"
          when: postgresql_before_hand_over | length > 0

        # Not by patronictl: on a busy node its start alone took a third of the time that clients are made to wait.
        - name: Hand over to the synchronous standby
          ansible.builtin.uri:
            url: "{{ __postgresql_rest_url }}/switchover"
            method: POST
            body_format: json
            body:
              leader: "{{ postgresql_node_name }}"
              candidate: >-
                {{ postgresql_successor
                   or (__postgresql_cluster.json.members | selectattr('role', 'in', ['sync_standby', 'quorum_standby']) | first).name }}
            url_username: "{{ login.username }}"
            url_password: "{{ login.password }}"
            force_basic_auth: true
            ca_path: "{{ postgresql_tls_ca_file }}"
            client_cert: "{{ postgresql_tls_certificate_file }}"
            client_key: "{{ postgresql_tls_key_file }}"
            return_content: true
            # Patroni itself waits for the new leader for 20 s at least.
            timeout: 90
          vars:
            login: "{{ (__postgresql_ctl.content | b64decode | from_yaml).restapi.authentication }}"
          changed_when: true
      always:
        - name: Do what comes after it
          ansible.builtin.include_tasks: "{{ postgresql_after_hand_over }}"
          when: postgresql_after_hand_over | length > 0

    - name: Wait until the member streams from the new leader
      ansible.builtin.include_tasks: wait.yml
