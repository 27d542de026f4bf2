---
# Restore test: restores the latest backup into a scratch database on a standby and compares it with the primary. Changes nothing else.
- name: Refuse a standby site
  ansible.builtin.import_playbook: _check_standby.yml
  vars:
    external_refusal: A restore test needs a scratch server. `langflow-ha-backup verify` on a node reads the dumps.
    standby_refusal: >-
      Only the writing site takes backups. Run `{{ __at_peer }}/verify_backup.yml`.

- name: Run a restore test of the latest backup
  hosts: postgresql
  become: true
  any_errors_fatal: true
  tasks:
    - name: Restore the backup and compare with the primary
      ansible.builtin.include_role:
        name: restore
        tasks_from: prove
