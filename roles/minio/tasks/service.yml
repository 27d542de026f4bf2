---
# The first member to start waits for others before it reports ready: do not wait for systemd here.
- name: Start MinIO, and at boot
  systemd_service:
    name: minio.service
    state: started
    enabled: true
    daemon_reload: true
    no_block: true
  register: __minio_started
  when: not ansible_check_mode or ansible_facts['getent_passwd']['minio'] is not none

- name: Wait until the cluster takes writes
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
