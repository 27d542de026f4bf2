---
# Runs on every database node, but only the primary writes a restore point. A dead database node must not remove the delegating node from the run.
- name: Write a restore point
  ansible.builtin.command:
    argv: ["{{ upgrade_backup_command }}", point, "upgrade-{{ __upgrade_from_version }}-to-{{ upgrade_version }}-{{ now().timestamp() | int }}"]
  register: __upgrade_pointed
  changed_when: true
  delegate_to: "{{ item }}"
  loop: "{{ upgrade_databases }}"
  ignore_unreachable: true

- name: Store the restore point
  ansible.builtin.set_fact:
    __upgrade_written: "{{ __upgrade_points | first }}"
  when: __upgrade_points | length == 1
