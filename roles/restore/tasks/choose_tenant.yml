---
- name: Validate the name of the tenant
  ansible.builtin.assert:
    that: tenant | default('') in restore_tenant_names
    fail_msg: >-
      tenant='{{ tenant | default('') }}': name one of the inventory's tenants ({{ restore_tenant_names | join(', ') or 'there is none' }}), as in
      -e tenant=NAME. Nothing was changed.
    quiet: true

- name: Limit the restore to the tenant
  ansible.builtin.set_fact:
    __restore_tenant: "{{ tenant }}"
    restore_what: "{{ restore_what or 'all' }}"
