---
# The copy has production's. Each LangFlow's own settings have the password, so none passes through here.
- name: Reset the password of each LangFlow's administrator
  ansible.builtin.command:
    argv: "{{ ['/usr/local/lib/langflow-ha/langflow-admin'] + (['--tenant', item] if item else []) + ['script', '-'] }}"
    stdin: "{{ [{'username': 'admin' if item else staging_superuser, 'password': '', 'generated': true}] | users_program('reset-password') }}"
  loop: "{{ staging_instances }}"
  register: __staging_reset
  changed_when: __staging_reset.stdout is search('"restored"')
