---
# Run after a member was down. Objects written meanwhile have no parts on it, and MinIO heals them only on a read or when its
# scanner reaches them, which takes weeks. If another member went down before then, those objects would have too few parts.
- name: Wait until MinIO accepts writes
  ansible.builtin.import_tasks: wait.yml

# An older scrub script treats --missing as a path and finds nothing.
- name: Install the current MinIO scrub script
  ansible.builtin.import_tasks: scrub.yml

- name: Heal the MinIO objects written while the member was down
  ansible.builtin.command:
    argv: ["{{ __minio_scrub_command }}", --missing]
  register: __minio_filled
  changed_when: "'\"before\"' in __minio_filled.stdout"
  failed_when: __minio_filled.rc != 0 or '"status":"error"' in __minio_filled.stdout

- name: Wait until all MinIO drives are online and healed
  ansible.builtin.import_tasks: healed.yml

- name: Check that all MinIO drives are healed
  ansible.builtin.assert:
    that: __minio_unfilled | length == 0
    fail_msg: >-
      Not whole after {{ minio_heal_wait_seconds }} s (minio_heal_wait_seconds): {{ __minio_unfilled | join(', ') }}. MinIO goes on by itself:
      `minio-client --config-dir /etc/minio/client admin heal ha` on a member says how far it is. Run this again then.
    quiet: true
