---
# Parameter: tenant_name. The unit waits until LangFlow is ready.
- name: Restart the LangFlow of {{ tenant_name }}
  systemd_unit:
    name: langflow@{{ tenant_name }}.service
    state: restarted
    daemon_reload: true
