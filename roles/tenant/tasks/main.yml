---
- name: Deploy the node's tenants
  ansible.builtin.include_tasks: "{{ __tenant_step.1 }}.yml"
  loop: "{{ tenant_list | product(['install', 'configure', 'service']) | list }}"
  loop_control:
    loop_var: __tenant_step
    label: "{{ __tenant_step.0.name }}: {{ __tenant_step.1 }}"
  vars:
    __tenant: "{{ __tenant_step.0 }}"
