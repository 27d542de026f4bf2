---
- name: Choose the node that restores
  ansible.builtin.import_tasks: choose.yml

- name: Plan the restore
  ansible.builtin.include_tasks: plan.yml
  when: __restore_here

- name: Prompt for confirmation of the restore
  ansible.builtin.import_role:
    name: confirm
  vars:
    confirm_variable: restore_confirm
    confirm_question: >-
      The restore replaces the current data of {{ 'the tenant ' ~ __restore_tenant ~ ' at ' if __restore_tenant else '' }}the site
      {{ restore_site_name }}{{ ', including all its tenants' if restore_tenant_names and not __restore_tenant and restore_what != 'flow' else '' }}.
