---
# Any member may be the one that heals, and may take hours.
- name: Wait while the MinIO heal makes progress
  ansible.builtin.command:
    argv: "{{ __minio_heal_command + ['await-heal'] }}"
  delegate_to: "{{ item }}"
  loop: "{{ minio_heal_hosts }}"
  register: __minio_awaited
  # Skip the other members after a failure.
  when: __minio_awaited | default({}) is not failed
  changed_when: false
  # Exit code 2: the member has an older script. The caller's status check judges it, and any unreachable member.
  failed_when: __minio_awaited.rc not in [0, 2]
  ignore_unreachable: true
  run_once: true
