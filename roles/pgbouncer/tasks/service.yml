---
# In check mode the unit may not exist yet.
- name: Run PgBouncer
  when: not ansible_check_mode or __pgbouncer_files.results | last is not changed
  block:
    - name: Start and enable PgBouncer
      systemd_unit:
        name: langflow-ha-pooler.service
        state: started
        enabled: true
        daemon_reload: true

    # Even without a change: an interrupted run may have written the files without reloading.
    - name: Apply PgBouncer's configuration
      ansible.builtin.import_tasks: reload.yml

- name: Check for a pending PgBouncer restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: [/etc/systemd/system/langflow-ha-pooler.service]
    unread_since: /run/systemd/units/invocation:langflow-ha-pooler.service
    unread_notify: Restart PgBouncer

- name: Wait until PgBouncer listens
  ansible.builtin.wait_for:
    host: "{{ pgbouncer_address }}"
    port: "{{ pgbouncer_port }}"
    timeout: 30
    msg: PgBouncer does not listen. The reason is in `journalctl -u langflow-ha-pooler`.
  when: not ansible_check_mode
