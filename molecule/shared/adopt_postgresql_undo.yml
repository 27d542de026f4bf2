---
- name: Undo the adoption from PostgreSQL
  ansible.builtin.import_playbook: adopt_undo.yml
  vars: {old_kind: old/postgresql}
