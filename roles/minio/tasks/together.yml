---
- name: Restart all members at once (no files for half a minute)
  systemd_service:
    name: minio.service
    state: restarted
    daemon_reload: true
    no_block: true

- name: Wait until the cluster takes writes
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
