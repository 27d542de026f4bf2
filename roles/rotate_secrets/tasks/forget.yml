---
- name: Remove the previous secrets from the vault
  ansible.builtin.command:
    argv: ["{{ rotate_secrets_command }}", secrets, forget, --inventory, "{{ rotate_secrets_inventory }}"]
  environment:
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ __rotate_secrets_password_file }}"
  register: __rotate_secrets_forgotten
  changed_when: "'changed' in __rotate_secrets_forgotten.stdout"
  when: __rotate_secrets_password_file | length > 0 and not ansible_check_mode and rotate_secrets_former | length > 0
  vars: &vars
    __rotate_secrets_password_file: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') or '' }}"

- name: Show the command that removes the previous secrets
  ansible.builtin.debug:
    msg: >-
      No node accepts the previous values any more. Remove them from the vault: {{ rotate_secrets_command }} secrets forget --inventory
      {{ rotate_secrets_inventory }} --vault-password-file …
  when: __rotate_secrets_password_file | length == 0 and not ansible_check_mode and rotate_secrets_former | length > 0
  vars: *vars
