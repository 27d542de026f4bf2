---
# PgBouncer has no configuration checker. These files hold no secret.
- name: Write PgBouncer's configuration and unit
  service_file:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - /etc/langflow-ha/pgbouncer-hba.conf
    - /etc/langflow-ha/pgbouncer.ini
    - /etc/systemd/system/langflow-ha-pooler.service
  register: __pgbouncer_files
