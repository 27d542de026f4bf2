---
- name: Read the node's record of the last upgrade
  ansible.builtin.import_tasks: read_record.yml

# If the last upgrade failed or was rolled back, the earlier version is running and has its own rollback record.
- name: Use the record of the previous upgrade
  ansible.builtin.set_fact:
    __upgrade_record: "{{ __upgrade_record.former }}"
  when:
    - __upgrade_record.former | default({}) | length > 0
    - __upgrade_record.version != upgrade_version
    - __upgrade_record.to not in __upgrade_versions

- name: Check that a rollback record exists and matches the inventory
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ __upgrade_record | length > 0 }}"
      message: >-
        {{ __upgrade_record_file }} does not exist: playbooks/upgrade.yml has not upgraded this node. Restore a backup (docs/backup.md), or set
        langflow_version to {{ __upgrade_from_version }}.
    - that: "{{ __upgrade_record.version | default(upgrade_version) == upgrade_version }}"
      message: >-
        langflow_version is {{ upgrade_version }}, but the version before the last upgrade is {{ __upgrade_record.version | default('') }}: set
        langflow_version to that version first, so that the inventory matches the nodes after the rollback.
  loop_control:
    label: "{{ item.message | truncate(40) }}"
