---
# Inspect the process, not the files: an interrupted run may have written the files without a restart.
- name: Find the running MinIO process
  ansible.builtin.command:
    argv: [systemctl, show, --property=MainPID, --value, minio.service]
  register: __minio_process
  changed_when: false
  check_mode: false

- name: Read the environment of the MinIO process
  ansible.builtin.slurp:
    src: /proc/{{ __minio_process.stdout }}/environ
  register: __minio_used
  when: __minio_process.stdout != '0'
  no_log: "{{ minio_no_log }}"

# The stat module would resolve the link to a path, and a replaced binary no longer has one.
- name: Hash the binary of the MinIO process
  ansible.builtin.command:
    argv: [sha256sum, "/proc/{{ __minio_process.stdout }}/exe"]
  register: __minio_used_binary
  changed_when: false
  check_mode: false
  when: __minio_process.stdout != '0'

- name: Check that a cluster-wide MinIO change includes all members
  ansible.builtin.assert:
    that: not __minio_all_change or minio_members | map(attribute='name') | difference(ansible_play_hosts) | length == 0
    fail_msg: >-
      minio: the binary, the root user or another variable of /etc/minio/minio.env is another one than before, and members let in only
      those that have the same: run this for all of them ({{ minio_members | map(attribute='name') | join(', ') }}), without --limit.
    quiet: true

- name: Check that the operator has accepted the MinIO downtime
  ansible.builtin.assert:
    that: not __minio_all_change or 'pause' in minio_accept or ansible_check_mode
    fail_msg: >-
      minio: the binary, the root user or another variable of /etc/minio/minio.env is another one than before, so all members have to restart at
      once, and files are away for half a minute. Choose a quiet hour, and say so: -e '{"minio_accept": ["pause"]}'
    quiet: true
