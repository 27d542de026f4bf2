---
- name: Read the node's record of the last upgrade
  ansible.builtin.import_tasks: read_record.yml

# A resumed upgrade keeps the rollback record of its first run.
- name: Determine whether the upgrade is new or resumed and whether migrations are pending
  ansible.builtin.set_fact:
    __upgrade_migrates: "{{ __upgrade_migrations.pending | length > 0 }}"
    __upgrade_begins: "{{ upgrade_version not in __upgrade_versions and not __upgrade_migrated }}"
    __upgrade_resumes_migrated: "{{ (upgrade_version in __upgrade_versions or __upgrade_migrated) and __upgrade_migrated_from | length > 0 }}"
