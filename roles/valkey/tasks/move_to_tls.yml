---
# The master stays, and no server restarts. Every step can be repeated, and the last one removes the line that leads here.
- name: Require all Valkey members for the move to TLS
  ansible.builtin.assert:
    that: valkey_members | map(attribute='name') | map('inventory_name', hostvars) is subset(ansible_play_batch)
    fail_msg: Valkey's members must move to TLS together, and nothing has moved yet. Run site.yml without --limit.
    quiet: true

- name: Start a stopped Valkey server before its move to TLS
  ansible.builtin.systemd_service:
    name: "{{ __valkey_server_unit }}"
    state: started

- name: Open the Valkey server's TLS port
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} -e config {{ item }}"
  loop: ["set {{ __valkey_tls_lines | join(' ') }} tls-port {{ valkey_tls_port }}", rewrite]
  changed_when: true

- name: Check the network before Valkey moves to TLS
  block:
    # Nothing listens on Sentinel's port yet. A refusal, unlike silence, shows that no firewall drops the packets.
    - name: Check that the Valkey members reach each other's TLS ports
      ansible.builtin.command:
        cmd: "{{ __valkey_ask }} -h {{ item.0.address }} -p {{ item.1 }} ping"
      loop: "{{ valkey_members | product([valkey_tls_port, valkey_sentinel_tls_port]) }}"
      loop_control:
        label: "{{ item.0.name }}:{{ item.1 }}"
      register: __valkey_reached
      until: __valkey_reached is success
      retries: 3
      delay: 1
      changed_when: false
      failed_when: __valkey_reached.stdout != 'PONG' and (item.1 == valkey_tls_port or 'refused' not in __valkey_reached.stderr)
  rescue:
    - name: Refuse the move to TLS while a Valkey port is blocked
      ansible.builtin.fail:
        msg: >-
          {{ inventory_hostname }} cannot reach the ports above with TLS, so Valkey goes on without it.
          Run site.yml, and open the ports of docs/ports.md in any firewall between the nodes.

- name: Switch Valkey's replicas and Sentinels to TLS
  block:
    # It would send the replicas back to the master's former port.
    - name: Stop Sentinel for the move to TLS
      ansible.builtin.systemd_service:
        name: "{{ __valkey_sentinel_unit }}"
        state: stopped

    - name: Put the TLS ports and settings into Sentinel's state file
      ansible.builtin.command:
        argv: [sed, --regexp-extended, --in-place, --file=-, "{{ __valkey_sentinel_file }}"]
        stdin: |-
          {% for line in __valkey_sentinel_tls_lines %}
          1i {{ line }}
          {% endfor %}
          /^tls-/d
          s/^(sentinel (monitor|known-replica|known-slave) [^ ]+ [^ ]+) {{ valkey_port }}/\1 {{ valkey_tls_port }}/
          s/^(sentinel known-sentinel [^ ]+ [^ ]+) {{ valkey_sentinel_port }}/\1 {{ valkey_sentinel_tls_port }}/
      changed_when: true

    - name: Read this member's Valkey role
      ansible.builtin.import_tasks: role.yml

    # One at a time, because the master refuses writes without a replica.
    - name: Replicate Valkey with TLS
      ansible.builtin.command:
        cmd: "{{ __valkey_local }}"
        stdin: |-
          config set tls-replication yes replica-announce-port 0
          {{ '' if __valkey_is_master else 'replicaof %s %s' % (__valkey_role.stdout_lines[1], valkey_tls_port) }}
          config rewrite
          info replication
      register: __valkey_moved
      changed_when: true
      throttle: 1
      until:
        - __valkey_moved.stdout_lines[:2] | select('match', 'OK') | length == 2
        - __valkey_is_master or 'master_link_status:up' in __valkey_moved.stdout
      retries: 60
      delay: 1
  always:
    - name: Start Sentinel after the move to TLS
      ansible.builtin.systemd_service:
        name: "{{ __valkey_sentinel_unit }}"
        state: started

# The file keeps its time, because a newer one would make the server restart.
- name: Remove the former port from the Valkey server's settings
  ansible.builtin.shell:
    cmd: >-
      cp --preserve $file $file.new && sed /^replica-announce-port/d $file > $file.new && touch --reference=$file $file.new && mv $file.new $file
  environment:
    file: "{{ __valkey_start_file }}"
  changed_when: true
