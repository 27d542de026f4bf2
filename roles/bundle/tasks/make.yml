---
- name: Check that there is a key
  ansible.builtin.assert:
    that: bundle_key is file
    fail_msg: >-
      bundle: bundle_key is "{{ bundle_key }}", and that is no file on the controller. Make a key with
      `ssh-keygen -t ed25519 -f KEY`, give the playbook `-e bundle_key=KEY`, and carry KEY.pub to the site by a way that you trust.
    quiet: true

- name: Make the archive
  ansible.builtin.command:
    argv: "{{ __bundle_argv + (['--plan'] if ansible_check_mode else []) }}"
  # The variable may name another site than this run's.
  environment: {ANSIBLE_INVENTORY: ""}
  register: __bundle_made
  changed_when: "' would be made' in __bundle_made.stdout or 'carry it over' in __bundle_made.stdout"
  check_mode: false

- name: Tell what it is made of
  ansible.builtin.debug:
    msg: "{{ __bundle_made.stdout_lines }}"
