---
- name: Check that the bundle's signing key exists
  ansible.builtin.assert:
    that: bundle_key is file
    fail_msg: >-
      bundle: bundle_key is "{{ bundle_key }}", which is not a file on the controller. Create a key with `ssh-keygen -t ed25519 -f KEY`, run the
      playbook with `-e bundle_key=KEY`, and transfer KEY.pub to the site over a trusted channel.
    quiet: true

- name: Build the signed bundle archive
  ansible.builtin.command:
    argv: "{{ __bundle_argv + (['--plan'] if ansible_check_mode else []) }}"
  environment:
    # Clear the variable, because it may point to a different site.
    ANSIBLE_INVENTORY: ""
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') or '' }}"
  register: __bundle_made
  changed_when: "' would be made' in __bundle_made.stdout or 'transfer the archive' in __bundle_made.stdout"
  check_mode: false

- name: Show the bundle's contents
  ansible.builtin.debug:
    msg: "{{ __bundle_made.stdout_lines }}"
