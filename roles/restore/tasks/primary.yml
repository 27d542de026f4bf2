---
- name: Ask Patroni whether this node is the primary
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/primary"
    ca_path: "{{ restore_tls_ca_file }}"
    # 503: not the primary. -1: no answer, which is expected when a lost database is being restored.
    status_code: [200, 503, -1]
    timeout: 5
  register: __restore_primary
  check_mode: false
  when: restore_patroni_url | length > 0
