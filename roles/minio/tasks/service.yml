---
# The first member to start is not ready until others start, so do not wait for systemd here.
- name: Start and enable MinIO
  systemd_unit:
    name: minio.service
    state: started
    enabled: true
    daemon_reload: true
    no_block: true
  register: __minio_started
  when: not ansible_check_mode or ansible_facts['getent_passwd']['minio'] is not none

- name: Wait until MinIO accepts writes
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
