---
- name: Install PostgreSQL and Patroni
  ansible.builtin.import_tasks: install.yml

# A running cluster must have the new passwords before its members use them.
- name: Update the roles and databases of a running PostgreSQL cluster
  ansible.builtin.include_tasks: databases.yml
  when: __postgresql_active.rc == 0

- name: Configure Patroni
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __postgresql_unit.stat.exists

# Reload even without a change: an interrupted run may have written the files without reloading.
- name: Reload the configuration of a running Patroni
  ansible.builtin.import_tasks: reload.yml
  when: __postgresql_active.rc == 0

- name: Start Patroni
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode or __postgresql_unit.stat.exists

- name: Install the Patroni recovery timers
  ansible.builtin.import_tasks: watch.yml
  when: not ansible_check_mode or __postgresql_unit.stat.exists

- name: Apply Patroni's dynamic configuration
  ansible.builtin.import_tasks: dynamic_config.yml
  when: not ansible_check_mode or __postgresql_unit.stat.exists

- name: Create the roles and databases of a new PostgreSQL cluster
  ansible.builtin.include_tasks: databases.yml
  when: __postgresql_active.rc != 0 and (not ansible_check_mode or __postgresql_unit.stat.exists)

- name: Check for a pending Patroni restart
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files:
      - /etc/systemd/system/patroni.service.d/langflow-ha.conf
    unread_since: /run/systemd/units/invocation:patroni.service
    unread_notify: Mark PostgreSQL for a restart of Patroni
