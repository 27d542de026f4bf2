---
# Members restart one at a time in a separate play, to keep the quorum. Skipped if this member was just started, or restarted with all others.
- name: Mark MinIO for a restart
  ansible.builtin.group_by:
    key: restart_minio
  changed_when: false
  when: __minio_started is not changed and __minio_started is not skipped and not __minio_restart_all
  listen: Mark for a restart
