---
# Run after every client has the new key. Until then both keys work.
- name: List the MinIO users
  ansible.builtin.command:
    cmd: "{{ __minio_client }} admin user list ha"
  register: __minio_users
  changed_when: false
  check_mode: false
  # In check mode before the first installation, the client does not exist yet.
  failed_when: __minio_users.rc != 0 and not ansible_check_mode
  no_log: "{{ minio_no_log }}"
  when: inventory_hostname == __minio_play_members | first
  vars:
    __minio_play_members: "{{ minio_members | map(attribute='name') | map('inventory_name', ansible_play_hosts) | select('in', ansible_play_hosts) }}"

- name: Remove the previous MinIO bucket users
  ansible.builtin.command:
    cmd: "{{ __minio_client }} admin user remove ha {{ item.accessKey }}"
  loop: >-
    {{ __minio_users.stdout_lines | default([]) | map('from_json')
       | selectattr('policyName', 'defined') | selectattr('policyName', 'in', __minio_policies)
       | rejectattr('accessKey', 'in', __minio_buckets | map(attribute='access_key') | list) }}
  loop_control:
    label: a previous user
  changed_when: true
  no_log: "{{ minio_no_log }}"
  when: not ansible_check_mode
  vars:
    __minio_policies: "{{ __minio_buckets | map(attribute='name') | map('regex_replace', '^', 'bucket-') | list }}"
