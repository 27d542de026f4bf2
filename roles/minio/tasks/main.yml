---
- name: Check the MinIO variables
  ansible.builtin.import_tasks: validate.yml
- name: Inspect the running MinIO process
  ansible.builtin.import_tasks: running.yml
- name: Install the MinIO binary, client and unit
  ansible.builtin.import_tasks: install.yml
- name: Configure MinIO
  ansible.builtin.import_tasks: configure.yml
- name: Restart all MinIO members for a new binary or environment
  ansible.builtin.import_tasks: restart_all.yml
  when: __minio_restart_all
- name: Start MinIO and wait for a write quorum
  ansible.builtin.import_tasks: service.yml
- name: Set up the MinIO heal and scrub
  ansible.builtin.import_tasks: repair.yml
- name: Create the MinIO buckets, policies and users
  ansible.builtin.include_tasks: bucket.yml
  # Loop over names only: with -v, Ansible prints whole loop items, which include the secret keys.
  loop: "{{ __minio_buckets | map(attribute='name') }}"
  loop_control:
    loop_var: __minio_bucket_name
  # Any live member can do this for the cluster, so use the first in this play.
  when: inventory_hostname == __minio_play_members | first
  vars:
    __minio_bucket: "{{ __minio_buckets | selectattr('name', 'eq', __minio_bucket_name) | first }}"
    __minio_play_members: "{{ minio_members | map(attribute='name') | map('inventory_name', ansible_play_hosts) | select('in', ansible_play_hosts) }}"

- name: Check for a pending MinIO restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ __minio_binary_path }}", "{{ __minio_config_dir }}/minio.env", /etc/systemd/system/minio.service]
    unread_since: /run/systemd/units/invocation:minio.service
    unread_notify: Mark for a restart
