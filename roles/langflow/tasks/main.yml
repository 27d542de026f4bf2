---
- name: Check the settings
  ansible.builtin.import_tasks: check.yml

- name: Look at the release that runs
  ansible.builtin.import_tasks: version.yml

- name: Install the release
  ansible.builtin.import_tasks: install.yml

- name: Configure
  ansible.builtin.import_tasks: configure.yml

- name: Run the service
  ansible.builtin.import_tasks: service.yml

- name: Look for settings that no restart has followed
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files:
      - /etc/langflow/langflow.env
      - /etc/systemd/system/langflow.service
      - /opt/langflow/current
      - "{{ __langflow_lib }}/startup/langflow_health_checks.py"
      - "{{ __langflow_lib }}/startup/sitecustomize.py"
    unread_since: /run/systemd/units/invocation:langflow.service
    unread_notify: Mark langflow for a restart

- name: Look for a restart that was cut off
  ansible.builtin.import_tasks: resume.yml

# Last: what is removed must not be what a start that failed goes back to.
- name: Remove releases that are too old
  ansible.builtin.import_tasks: prune.yml
