---
# This also refuses migrations that allow two versions side by side. After them, the schema guard would block the start of any node with the previous
# version, and a rollback would need a restore.
- name: Refuse a canary if migrations are pending or another node is already upgraded
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ __upgrade_migrations.pending | length == 0 }}"
      message: >-
        langflow_version is {{ upgrade_version }}, and the database has {{ __upgrade_migrations.pending | length }} pending migrations: after they
        run, no node can return to {{ __upgrade_versions | first }} without a restore. Run playbooks/upgrade.yml.
    - that: "{{ __upgrade_ahead | length == 0 }}"
      message: >-
        langflow_version is {{ upgrade_version }}, and {{ __upgrade_ahead | join(', ') }} already runs that version: {{ upgrade_only_node }}
        cannot be compared with the previous version. First promote the existing canary (playbooks/upgrade.yml) or abort it
        (playbooks/upgrade_undo.yml).
  loop_control:
    label: "{{ item.message | truncate(60) }}"
  run_once: true
