---
# Follows adopt.yml and adopt_undo.yml.
- name: Remove the leftovers of the adoption from SQLite
  hosts: postgresql[0]
  become: true
  gather_facts: false
  tasks:
    - name: Stop the old instance that uses SQLite
      ansible.builtin.systemd_service:
        name: langflow-old.service
        state: stopped
      delegate_to: "{{ groups['langflow'] | last }}"

    - name: Drop the database of the undone adoption
      ansible.builtin.command: runuser -u postgres -- dropdb --force langflow_undone
      changed_when: true

- name: Adopt an old instance that uses PostgreSQL
  ansible.builtin.import_playbook: adopt.yml
  vars:
    old_kind: old/postgresql
    other_sources:
      - adopt_source_url: ""
        adopt_source_dump_command: [pg_dump, --format=custom, "postgresql://reader@127.0.0.1:7901/postgres"]
      - adopt_source_url: ""
        adopt_source_dump_file: /opt/langflow-old.dump
        adopt_source_stop: []
