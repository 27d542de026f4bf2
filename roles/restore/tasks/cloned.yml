---
# Copying takes as long as the database's size needs, so restore_wait_seconds does not apply. The retries last a week.
- name: Wait until Patroni has copied the database to the standby
  ansible.builtin.uri:
    url: "{{ restore_patroni_url }}/patroni"
    ca_path: "{{ restore_tls_ca_file }}"
    status_code: [200, 503, -1]
    timeout: 5
  register: __restore_clone
  until: (__restore_clone.json | default({})).state | default('') != 'creating replica'
  retries: 120960
  delay: 5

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
