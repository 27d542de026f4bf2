---
- name: Require at least one HAProxy backend server
  ansible.builtin.assert:
    that: haproxy_servers | length > 0
    fail_msg: haproxy_servers is empty. List LangFlow's nodes in it, each with name and address.
    quiet: true

- name: Require access control for the status page
  ansible.builtin.assert:
    that: not haproxy_status_servers or (haproxy_status_password | length > 0 and haproxy_status_networks | length > 0)
    fail_msg: >-
      haproxy_status_servers is set, so haproxy_status_networks and haproxy_status_password are required: list the operators' networks and set a
      password, or set haproxy_status_servers to [].
    quiet: true

- name: Check HAProxy's request limits
  ansible.builtin.assert:
    that: not __haproxy_too_low
    fail_msg: "{{ __haproxy_too_low | map('join', ' is ') | join(', ') }}: set a number of 1 or more, or remove the setting."
    quiet: true
  vars:
    __haproxy_limits: [haproxy_admission_target_lag_ms, haproxy_admission_max_in_flight, haproxy_run_queue_timeout_ms, haproxy_max_waiting_requests,
                       haproxy_max_body_bytes, haproxy_small_body_bytes, haproxy_largest_bodies_at_once, haproxy_body_timeout_seconds,
                       haproxy_min_body_bytes_per_second, haproxy_connections_per_address, haproxy_uploads_per_address]
    __haproxy_too_low: "{{ __haproxy_limits | zip(query('ansible.builtin.vars', *__haproxy_limits) | map('int')) | selectattr(1, 'lt', 1) | list }}"

# With `ipv6.disable=1`, HAProxy would fail to bind an IPv6 address and not start.
- name: Check whether the kernel supports IPv6
  ansible.builtin.stat:
    path: /proc/sys/net/ipv6
  register: __haproxy_ipv6

- name: Write HAProxy's configuration files
  when: not ansible_check_mode or __haproxy_binary.stat.exists
  block:
    - name: Create HAProxy's directories
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        owner: root
        group: root
        mode: "0755"
      loop:
        - /etc/haproxy/pages
        - /etc/systemd/system/haproxy.service.d
        - /usr/local/libexec
        - /var/lib/haproxy/state

    - name: Write HAProxy's outage responses
      ansible.builtin.template:
        src: unavailable.map.j2
        dest: /etc/haproxy/pages/unavailable.map
        owner: root
        group: root
        mode: "0644"
      notify: Reload haproxy

    - name: Install HAProxy's Lua scripts
      ansible.builtin.copy:
        src: "{{ item }}"
        dest: /etc/haproxy/{{ item }}
        owner: root
        group: root
        mode: "0644"
      loop: [admission.lua, bodies.lua, hold.lua, weights.lua]
      notify: Reload haproxy

    - name: Install HAProxy's Lua script for single sign-on
      ansible.builtin.copy:
        src: sso.lua
        dest: /etc/haproxy/sso.lua
        owner: root
        group: root
        mode: "0644"
      when: haproxy_sso_issuer | length > 0
      notify: Reload haproxy

    - name: Install the langflow-ha-haproxy command
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          exec /usr/local/bin/langflow-ha-node haproxy "$@"
        dest: /usr/local/libexec/langflow-ha-haproxy
        owner: root
        group: root
        mode: "0755"

    - name: Write the public key that verifies tokens
      ansible.builtin.copy:
        content: "{{ haproxy_token_public_key }}"
        dest: /etc/haproxy/token-key.pem
        owner: root
        group: root
        mode: "0644"
      when: haproxy_token_public_key | length > 0
      notify: Reload haproxy

    - name: Write the public keys that verify the tenants' tokens
      ansible.builtin.copy:
        content: "{{ item.token_public_key }}"
        dest: /etc/haproxy/token-key.{{ item.name }}.pem
        owner: root
        group: root
        mode: "0644"
      loop: "{{ haproxy_tenants if haproxy_token_public_key else [] }}"
      loop_control:
        label: "{{ item.name }}"
      notify: Reload haproxy

    - name: Write haproxy.cfg
      ansible.builtin.template:
        src: haproxy.cfg.j2
        dest: /etc/haproxy/haproxy.cfg
        owner: root
        group: root
        mode: "0600"
        validate: /usr/sbin/haproxy -c -f %s
      no_log: "{{ haproxy_no_log }}"
      notify: Reload haproxy

    - name: Write the HAProxy unit's drop-in
      service_file:
        src: unit.conf.j2
        dest: /etc/systemd/system/haproxy.service.d/50-langflow-ha.conf
        owner: root
        group: root
        mode: "0644"
      notify: Mark haproxy for a restart
