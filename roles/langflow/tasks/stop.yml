---
# For work on the database that all LangFlow nodes share. Executing runs finish first, and queued runs stay queued.
# Parameter: langflow_keep_stopped.
- name: Stop LangFlow
  ansible.builtin.systemd_service:
    name: langflow.service
    state: stopped
    enabled: "{{ false if langflow_keep_stopped else omit }}"
  when: not ansible_check_mode

- name: Stop the node's tenants  # noqa: command-instead-of-module
  ansible.builtin.command: systemctl stop langflow@*.service
  changed_when: true
  when: not ansible_check_mode and langflow_tenant_units | length > 0
