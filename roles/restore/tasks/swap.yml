---
- name: Keep the current PostgreSQL data directory
  ansible.builtin.import_tasks: aside.yml

- name: Move the restored data directory into place
  ansible.builtin.command:
    argv: [mv, --no-clobber, "{{ __restore_staged }}", "{{ restore_data_dir }}"]
    creates: "{{ restore_data_dir }}"
