---
# No LangFlow uses PgBouncer any more. Its role goes last, because it removes the fact that leads here.
- name: Close the way to PgBouncer
  vars:
    __pgbouncer_open: false
  block:
    - name: Remove PgBouncer's port from the backend proxy
      ansible.builtin.include_role:
        name: backend_proxy
      when: __is.langflow

    # A rollback would bring PgBouncer's port back.
    - name: Delete the saved settings of other LangFlow releases
      ansible.builtin.include_role:
        name: langflow
        tasks_from: retire
      when: __is.langflow

    - name: Remove PgBouncer's address from pg_hba.conf
      ansible.builtin.include_role:
        name: postgresql
      when: __is.postgresql

    - name: Remove PgBouncer's port from the firewall
      ansible.builtin.include_role:
        name: firewall
      when: __is.postgresql

- name: Stop PgBouncer and remove its configuration
  ansible.builtin.include_role:
    name: pgbouncer
    tasks_from: retire
