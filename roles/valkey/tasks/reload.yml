---
# For a play with serial 1.
- name: Give Valkey the node's key
  ansible.builtin.import_tasks: key.yml

- name: Make the Valkey server read its certificate again
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} -e config set tls-cert-file {{ __valkey_tls['tls-cert-file'] }}"
  changed_when: true

# Sentinel has no such command.
- name: Restart Sentinel with its new certificate
  ansible.builtin.systemd_service:
    name: "{{ __valkey_sentinel_unit }}"
    state: restarted

- name: Wait until this Valkey member is ready
  ansible.builtin.import_tasks: wait.yml
  when: not ansible_check_mode
