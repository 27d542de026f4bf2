---
# Parameter: tenant_name.
- name: Check whether the tenant is at a standby site
  ansible.builtin.stat:
    path: "{{ tenant_standby_marker }}"
    get_checksum: false
  register: __tenant_marker
  when: tenant_standby_marker | length > 0

# One node at a time, because two starts on an empty database duplicate LangFlow's seed data.
- name: Start and enable the LangFlow of {{ tenant_name }}
  systemd_unit:
    name: langflow@{{ tenant_name }}.service
    state: "{{ omit if __tenant_marker.stat.exists | default(false) else 'started' }}"
    enabled: true
    daemon_reload: true
  throttle: 1
  register: __tenant_started
  # In check mode the unit of a new tenant does not exist yet.
  failed_when: __tenant_started is failed and not ansible_check_mode
  when: tenant_name in __tenant_names_here
