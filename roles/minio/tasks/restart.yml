---
# For a play with serial 1. Clients must be using the previously restarted members again, or they would have no member left.
- name: Wait until clients can use every restarted MinIO member
  ansible.builtin.command:
    cmd: "{{ __minio_client }} admin info ha"
  register: __minio_info
  changed_when: false
  until: __minio_info.rc == 0 and __minio_uptimes | select('lt', minio_found_seconds) | length == 0
  retries: "{{ 30 + minio_found_seconds // 2 }}"
  delay: 2
  when:
    - minio_members | length > 2
    - not ansible_check_mode

- name: Wait until MinIO can tolerate losing this member
  ansible.builtin.uri:
    url: "{{ __minio_health }}/cluster?maintenance=true"
    ca_path: "{{ minio_tls_dir }}/ca.crt"
    timeout: 3
  register: __minio_spare
  until: __minio_spare.status == 200
  retries: 60
  delay: 2
  when:
    - minio_members | length > 2
    - not ansible_check_mode

- name: Restart MinIO
  systemd_unit:
    name: minio.service
    state: restarted
    daemon_reload: true
    no_block: true

- name: Wait until the restarted MinIO member accepts writes
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
