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

# A fact, because the comparison renders a template and many tasks use its result.
- name: Decide whether all MinIO members must restart together
  ansible.builtin.set_fact:
    __minio_restart_all: "{{ __minio_all_change }}"

- name: Check that a cluster-wide MinIO change includes all members
  ansible.builtin.assert:
    that: not __minio_restart_all or minio_members | map(attribute='name') | difference(ansible_play_hosts | map('member_name')) | length == 0
    fail_msg: >-
      minio: the binary, the root user or another variable of /etc/minio/minio.env has changed, and MinIO members accept only peers with the same
      settings. Run this playbook on all members ({{ minio_members | map(attribute='name') | join(', ') }}), without --limit.
    quiet: true

- name: Check that the operator has accepted the MinIO downtime
  ansible.builtin.assert:
    that: not __minio_restart_all or 'pause' in minio_accept or ansible_check_mode
    fail_msg: >-
      minio: the binary, the root user or another variable of /etc/minio/minio.env has changed, so all members must restart at once. Files will be
      unavailable for about 30 s. Choose a time with little traffic, and accept the downtime with -e '{"minio_accept": ["pause"]}'
    quiet: true
