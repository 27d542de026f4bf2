---
- name: Update Patroni's dynamic configuration
  patroni_dynamic_config:
    urls: "{{ __postgresql_member_urls }}"
    standby_urls: >-
      {{ postgresql_remote_members | map(attribute='address')
         | map('regex_replace', '^', 'https://') | map('regex_replace', '$', ':' ~ postgresql_rest_port) | list }}
    config: "{{ postgresql_dynamic_config }}"
    username: "{{ postgresql_rest_user }}"
    password: "{{ postgresql_rest_password }}"
    ca_file: "{{ postgresql_tls_ca_file }}"
    certificate_file: "{{ postgresql_tls_certificate_file }}"
    key_file: "{{ postgresql_tls_key_file }}"
  register: __postgresql_change
  run_once: true

# Each member notices a change only in its next HA loop.
- name: Wait until this Patroni member has seen the configuration change
  ansible.builtin.uri:
    url: "{{ __postgresql_rest_url }}/patroni"
    ca_path: "{{ postgresql_tls_ca_file }}"
    status_code: [200, 503]
  register: __postgresql_member
  until: __postgresql_member.json is defined and __postgresql_member.json.pending_restart | default(false)
  retries: "{{ postgresql_patroni_loop_wait + 3 }}"
  delay: 1
  # A change that needs no restart never meets the condition, so a timeout is no failure.
  failed_when: false
  when:
    - not ansible_check_mode
    - __postgresql_change is changed
    - __postgresql_change.parameters | length > 0

- name: Check whether this Patroni member has a pending restart
  ansible.builtin.uri:
    url: "{{ __postgresql_rest_url }}/patroni"
    ca_path: "{{ postgresql_tls_ca_file }}"
    status_code: [200, 503]
  register: __postgresql_member
  check_mode: false
  failed_when: false

- name: Mark this PostgreSQL member for a restart
  ansible.builtin.group_by:
    key: restart_postgresql_parameters
    parents: [restart_postgresql]
  # A pending restart does not count as a change of this run.
  changed_when: false
  when: __postgresql_waiting | list | difference(__postgresql_lowered) | length > 0

- name: Report lowered PostgreSQL parameters that need a manual restart
  ansible.builtin.debug:
    msg: >-
      {{ __postgresql_lowered | join(', ') }} keeps its higher value on {{ postgresql_node_name }} until the primary restarts without a
      switchover, which blocks writes for some seconds. When that is acceptable, run on one database node: patronictl restart
      {{ postgresql_scope }} --role primary --force && patronictl restart {{ postgresql_scope }} --role replica --pending --force
  when: __postgresql_lowered | length > 0
