---
# Runs with a timeout, because a hung share would hang the playbook.
- name: Verify and prepare the NFS share
  ansible.builtin.command:
    argv: >-
      {{ ['timeout', '--kill-after=5', nfs_mount_proof_timeout | string,
          '/usr/local/bin/langflow-ha-node', 'prove-share',
          '--directory=' ~ nfs_mount_directory, '--owner=' ~ nfs_mount_owner_id]
         + (['--check'] if ansible_check_mode else []) }}
  register: __nfs_mount_proof
  check_mode: false
  changed_when: __nfs_mount_proof.rc == 0 and (__nfs_mount_proof.stdout | from_json).changed
  failed_when: __nfs_mount_proof.rc != 0
  # In check mode, a new node has neither the script nor a mount.
  when: not ansible_check_mode or (__nfs_mount_tool.stat.exists and (not nfs_mount_managed or __nfs_mount_active.rc == 0))

- name: Check that all nodes see the same NFS share
  ansible.builtin.assert:
    that: __nfs_mount_identities | unique | length == 1
    fail_msg: >-
      {{ nfs_mount_directory }} is not the same directory on {{ ansible_play_hosts | join(', ') }}
      (they see {{ __nfs_mount_identities | join(', ') }}): mount the same export on every node.
    quiet: true
  vars:
    __nfs_mount_identities: >-
      {{ ansible_play_hosts | map('extract', hostvars, '__nfs_mount_proof') | select('defined')
         | map(attribute='stdout') | map('from_json') | map(attribute='identity') }}
  when:
    - __nfs_mount_proof is not skipped
    - not ansible_check_mode
