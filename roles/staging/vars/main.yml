---
# Ansible runs a task on the controller in the playbook's directory.
__staging_here: "{{ lookup('ansible.builtin.env', 'PWD') }}"
__staging_copy: >-
  {{ [staging_command, 'backup', 'copy', staging_source, staging_node_name, '--inventory', staging_inventory]
     + (['--source-vault-password-file', staging_source_vault_password_file] if staging_source_vault_password_file else []) }}
__staging_is_primary: "{{ __staging_patroni.status == 200 }}"
__staging_plan: "{{ __staging_planned.stdout | from_json }}"
