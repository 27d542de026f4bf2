---
- name: Start the tenant {{ __tenant.name }}
  ansible.builtin.import_tasks: start.yml
  vars:
    tenant_name: "{{ __tenant.name }}"

- name: Check for a pending restart of the tenant {{ __tenant.name }}
  ansible.builtin.include_role:
    name: unread
  vars:
    unread_files:
      - /etc/langflow/tenants/{{ __tenant.name }}.env
      - /etc/langflow-ha/sandbox@{{ __tenant.name }}
      - /etc/systemd/system/{{ __tenant.unit }}
      - /etc/systemd/system/{{ __tenant.unit }}.d
      - /etc/systemd/system/langflow-ha-egress@{{ __tenant.name }}.service
      - /opt/langflow/current
      - /usr/local/lib/langflow-ha/startup
    unread_contents: true
    unread_since: /run/systemd/units/invocation:{{ __tenant.unit }}
    unread_notify: ""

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
  when: __unread_found.stdout | length > 0 or __tenant_drained.stat.exists
