---
# Parameter: tenant_name. The tenant stays stopped across a reboot.
- name: Stop and disable the LangFlow of {{ tenant_name }}
  ansible.builtin.systemd_service:
    name: langflow@{{ tenant_name }}.service
    state: stopped
    enabled: false
  when: tenant_name in __tenant_names_here
