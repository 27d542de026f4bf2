---
# For __postgresql_leads. A member that does not respond counts as a non-leader. The retries cover a Patroni restart,
# during which PostgreSQL can remain the primary.
- name: Query Patroni for this member's role
  ansible.builtin.uri:
    url: "{{ __postgresql_rest_url }}/patroni"
    ca_path: "{{ postgresql_tls_ca_file }}"
    status_code: [200, 503]
  register: __postgresql_role
  until: __postgresql_role.json is defined
  retries: 3
  delay: 2
  check_mode: false
  failed_when: false
