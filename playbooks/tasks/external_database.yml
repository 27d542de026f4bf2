---
# Parameter: external_refusal, why the playbook cannot work with an external database.
- name: Refuse a site with an external database
  ansible.builtin.fail:
    msg: "Nothing was changed. external_database_host is {{ external_database_host }}. {{ external_refusal }}"
  run_once: true # noqa: run-once[task] - it fails for all of them
  when: external_refusal | default('') | length > 0

- name: Group the nodes that run the database's jobs
  ansible.builtin.group_by:
    key: database_clients
  changed_when: false
  when: __runs_database_jobs
