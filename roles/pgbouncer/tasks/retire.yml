---
# For a play after the rolling restart, when no LangFlow uses PgBouncer.
- name: Look for PgBouncer's unit
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-pooler.service
  register: __pgbouncer_unit

- name: Stop and disable PgBouncer
  ansible.builtin.systemd_service:
    name: langflow-ha-pooler.service
    state: stopped
    enabled: false
  when: __pgbouncer_unit.stat.exists

# The fact goes last, so that the next run completes an interrupted removal.
- name: Remove PgBouncer's files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/langflow-ha-pooler.service
    - /etc/langflow-ha/pgbouncer.ini
    - /etc/langflow-ha/pgbouncer-hba.conf
    - /etc/ansible/facts.d/langflow_ha_pgbouncer.fact
