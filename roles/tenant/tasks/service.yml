---
- name: Start the tenant {{ __tenant.name }}
  ansible.builtin.import_tasks: start.yml
  vars:
    tenant_name: "{{ __tenant.name }}"

# find exits with 1 and lists nothing if the tenant is not running.
- name: Check for a pending restart of the tenant {{ __tenant.name }}
  ansible.builtin.command:
    argv:
      - find
      - /etc/langflow/tenants/{{ __tenant.name }}.env
      - /etc/langflow-ha/sandbox@{{ __tenant.name }}
      - /etc/systemd/system/{{ __tenant.unit }}
      - /etc/systemd/system/{{ __tenant.unit }}.d
      - /etc/systemd/system/langflow-ha-egress@{{ __tenant.name }}.service
      - /opt/langflow/current
      - /usr/local/lib/langflow-ha/startup
      - -maxdepth
      - "1"
      - -not
      - -type
      - d
      - -newer
      - /run/systemd/units/invocation:{{ __tenant.unit }}
  register: __tenant_unread
  changed_when: __tenant_unread.stdout | length > 0
  failed_when: __tenant_unread.rc not in [0, 1]
  check_mode: false

- name: Check for an interrupted restart of the tenant {{ __tenant.name }}
  ansible.builtin.stat:
    path: /etc/langflow/drained@{{ __tenant.name }}
    get_checksum: false
  register: __tenant_drained

- name: Mark the node for a restart of the tenant {{ __tenant.name }}
  ansible.builtin.group_by:
    key: "{{ item }}"
  loop: [restart_tenants, "restart_tenant_{{ __tenant.name }}"]
  changed_when: false
  when: __tenant_unread.stdout | length > 0 or __tenant_drained.stat.exists
