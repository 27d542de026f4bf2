---
# MinIO detects an empty drive within ten seconds and heals it in the background.
- name: Wait until all MinIO drives are online and healed
  ansible.builtin.command:
    cmd: "{{ __minio_client }} admin info ha"
  register: __minio_info
  changed_when: false
  check_mode: false
  until: __minio_unfilled | length == 0
  retries: "{{ minio_heal_wait_seconds // 5 }}"
  delay: 5
  # Unfinished healing is reported but is no failure: terabytes take hours, and the playbook cannot speed that up.
  failed_when: __minio_info.rc != 0

- name: Report the MinIO drives that are still healing
  ansible.builtin.debug:
    msg: >-
      {{ 'All MinIO drives are healed.' if __minio_unfilled | length == 0 else
         'Not healed yet: ' ~ (__minio_unfilled | join(', ')) ~ '. MinIO continues on its own, and minio-client --config-dir /etc/minio/client
         admin heal ha shows its progress.' }}
