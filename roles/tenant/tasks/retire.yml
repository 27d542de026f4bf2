---
# For a play after the balancers' reload. check.yml has found the installed tenants.
- name: Remove the tenants that have left this node
  ansible.builtin.include_tasks: remove.yml
  loop: "{{ __tenant_installed | difference(__tenant_names_here) }}"
  loop_control:
    loop_var: __tenant_leaving
