---
# For a playbook that stops LangFlow before it restores. No node is chosen yet, because the cluster may fail over before the restore.
- name: Find the PostgreSQL primary
  ansible.builtin.import_tasks: primary.yml

- name: Plan the restore
  ansible.builtin.include_tasks: plan.yml
  when: __restore_here
