---
# The request goes to this member, so a success also shows that the member is up.
- name: Wait until MinIO accepts writes
  ansible.builtin.uri:
    url: "{{ __minio_health }}/cluster"
    ca_path: "{{ minio_tls_dir }}/ca.crt"
    timeout: 3
  register: __minio_wait
  until: __minio_wait.status == 200
  retries: 60
  delay: 2
