---
- name: Stop the application that uses the database
  ansible.builtin.systemd_service:
    name: "{{ restore_application_unit }}"
    state: stopped

# A tenant that is in the inventory but not deployed yet has no unit.
- name: Stop the tenants that use the database  # noqa: command-instead-of-module
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'stop'] + restore_tenant_units }}"
  register: __restore_tenants_stopped
  failed_when: __restore_tenants_stopped.rc not in [0, 5]
  changed_when: true
  when: restore_tenant_units | length > 0
