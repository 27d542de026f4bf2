---
- name: Install Prometheus
  ansible.builtin.import_tasks: install.yml

- name: Configure Prometheus
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __prometheus_unit.stat.exists

- name: Configure the long-term Prometheus
  ansible.builtin.import_tasks: long.yml
  when: not ansible_check_mode or __prometheus_unit.stat.exists

- name: Run Prometheus
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode or __prometheus_unit.stat.exists

# Flush now, because Prometheus runs with the package's default settings until the handlers have run.
- name: Apply the Prometheus configuration
  ansible.builtin.meta: flush_handlers

- name: Wait until Prometheus answers
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
