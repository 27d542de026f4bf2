---
# Run after a member was down. The members heal by themselves; this waits for it, however long it takes.
- name: Wait until MinIO accepts writes
  ansible.builtin.import_tasks: wait.yml

- name: Wait until all MinIO drives are online and healed
  ansible.builtin.import_tasks: healed.yml

- name: Check that all MinIO drives are healed
  ansible.builtin.assert:
    that: __minio_unfilled | length == 0
    fail_msg: >-
      Not healed after {{ minio_heal_wait_seconds }} s (minio_heal_wait_seconds): {{ __minio_unfilled | join(', ') }}. MinIO continues, and
      `minio-client --config-dir /etc/minio/client admin heal ha` on a member shows its progress. Run this again when it is done.
    quiet: true

# A site that an older release deployed does not have them yet.
- name: Install the MinIO heal and scrub
  ansible.builtin.import_tasks: repair.yml

- name: Heal the MinIO objects written while the member was down
  ansible.builtin.command:
    argv: "{{ ['/usr/bin/python3', '-BS', __minio_library ~ '/store_heal.py', 'heal', '--now'] + __minio_watched }}"
  register: __minio_filled
  changed_when: "'\"before\"' in __minio_filled.stdout"
  until: __minio_filled.rc == 0
  retries: 5
  delay: 5
  when: __minio_heals
