---
- name: Restart all MinIO members at once (files are unavailable for about 30 s)
  systemd_unit:
    name: minio.service
    state: restarted
    daemon_reload: true
    no_block: true

- name: Wait until MinIO accepts writes
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
