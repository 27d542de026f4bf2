---
- name: Query every Patroni member for the primary role
  ansible.builtin.uri:
    url: "{{ item }}/primary"
    ca_path: "{{ postgresql_tls_ca_file }}"
    timeout: 5
  loop: "{{ __postgresql_member_urls }}"
  register: __postgresql_answers
  check_mode: false
  failed_when: false
