---
- name: Wait until the PostgreSQL standby is streaming
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/patroni"
    ca_path: "{{ restore_tls_ca_file }}"
    status_code: [200, 503]
    timeout: 5
  register: __restore_member
  until: (__restore_member.json | default({})).replication_state | default('') == 'streaming'
  retries: "{{ __restore_tries }}"
  delay: 2
