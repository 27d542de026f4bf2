---
- name: Move the current PostgreSQL data directory aside
  ansible.builtin.command:
    argv: [mv, --no-clobber, "{{ restore_data_dir }}", "{{ restore_data_dir }}.replaced-{{ lookup('pipe', 'date -u +%Y%m%dT%H%M%SZ') }}"]
    removes: "{{ restore_data_dir }}"

# Exists on sites that used asynchronous archiving.
- name: Remove the pgBackRest archive spool of the old data directory
  ansible.builtin.file:
    path: "{{ restore_spool_directory }}/archive"
    state: absent
