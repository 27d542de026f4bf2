---
- name: Give the node's tenants their models and shared variables
  ansible.builtin.include_role:
    name: langflow
    tasks_from: provide
  loop: "{{ tenant_list }}"
  loop_control:
    loop_var: __tenant
    label: "{{ __tenant.name }}"
  vars:
    langflow_instance: "{{ __tenant.name }}"
    langflow_secret_key: "{{ lookup('ansible.builtin.vars', __tenant.secrets.key) }}"
    langflow_models: "{{ tenant_provided[__tenant.name].models }}"
    langflow_shared_variables: "{{ tenant_provided[__tenant.name].shared_variables }}"
    langflow_extra_environment: "{{ __tenant.environment }}"
