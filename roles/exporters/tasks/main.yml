---
- name: Install the exporters
  ansible.builtin.import_tasks: install.yml
  when: __exporters_wanted | length > 0

- name: Give the exporter access to PostgreSQL
  ansible.builtin.import_tasks: database.yml
  when: exporters_postgresql_enabled and (not ansible_check_mode or __exporters_user.stat.exists)

- name: Configure the exporters
  ansible.builtin.import_tasks: configure.yml
  when: __exporters_wanted | length > 0 and (not ansible_check_mode or __exporters_user.stat.exists)

- name: Run the exporters
  ansible.builtin.import_tasks: service.yml
  when: __exporters_wanted | length > 0 and (not ansible_check_mode or __exporters_user.stat.exists)

- name: Check for a pending restart of the exporters
  ansible.builtin.include_role:
    name: unread
  loop: "{{ __exporters_wanted }}"
  vars:
    unread_files:
      - /etc/prometheus/exporters-web.yml
      - /etc/prometheus/blackbox.yml
      - /etc/default/prometheus-{{ item }}-exporter
      - /etc/systemd/system/prometheus-{{ item }}-exporter.service.d/langflow-ha.conf
    unread_since: /run/systemd/units/invocation:prometheus-{{ item }}-exporter.service
    unread_notify: Restart the exporters
