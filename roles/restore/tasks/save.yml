---
# A restore starts a new timeline, which needs a full backup of its own.
- name: Make a full backup
  ansible.builtin.command:
    argv: ["{{ restore_command }}", run, full]
  changed_when: true
