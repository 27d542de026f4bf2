---
# Run after a member was down. The members heal by themselves; this waits for as long as they make progress.
- name: Wait until MinIO accepts writes
  ansible.builtin.import_tasks: wait.yml

# Exit code 1 is an error that may pass. A stall has another code, and is not retried.
- name: Wait until all MinIO drives are online and healed
  ansible.builtin.command:
    argv: "{{ __minio_heal_command + ['await-drives'] }}"
  register: __minio_drives_awaited
  changed_when: false
  until: __minio_drives_awaited.rc != 1
  retries: 5
  delay: 5

- name: Heal the MinIO objects written while the member was down
  ansible.builtin.command:
    argv: "{{ __minio_heal_command + ['heal', '--now'] + __minio_watched }}"
  register: __minio_filled
  changed_when: "'\"before\"' in __minio_filled.stdout"
  until: __minio_filled.rc != 1
  retries: 5
  delay: 5
  when: __minio_heals
