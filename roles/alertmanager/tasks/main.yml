---
- name: Install Alertmanager
  ansible.builtin.import_tasks: install.yml

- name: Configure Alertmanager
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __alertmanager_unit.stat.exists

- name: Run Alertmanager
  ansible.builtin.import_tasks: service.yml
  when: not ansible_check_mode or __alertmanager_unit.stat.exists

# Flush now, because Alertmanager runs with the package's defaults until then.
- name: Apply the Alertmanager configuration
  ansible.builtin.meta: flush_handlers

- name: Wait until Alertmanager answers
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
