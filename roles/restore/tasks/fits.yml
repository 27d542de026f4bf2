---
# Hours can pass between staging the restore and the swap, and the cluster keeps running in that time.
- name: Check that the staged database still matches the WAL archive
  ansible.builtin.command:
    argv: ["{{ restore_command }}", fits]
  changed_when: false
