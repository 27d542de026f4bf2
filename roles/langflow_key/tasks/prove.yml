---
- name: Check that the LangFlow database uses the new key
  ansible.builtin.assert:
    that: __langflow_key_state.key == 'wanted'
    fail_msg: >-
      The key was not changed, and LangFlow keeps using the previous key: {{ __langflow_key_state.messages }}. Fix that and run this playbook again.
    quiet: true

- name: Run LangFlow's integrity check
  ansible.builtin.command:
    argv: ["{{ __langflow_key_lib }}/langflow-admin", check-integrity, --json]
  register: __langflow_key_integrity
  # Exit code 1 means a complete report that lists problems.
  failed_when: __langflow_key_integrity.rc not in [0, 1]
  changed_when: false
  run_once: true

# Other findings, such as a missing file, are unrelated to the key.
- name: Check that LangFlow can decrypt all stored credentials
  ansible.builtin.assert:
    that: __langflow_key_credentials.status == 'ok'
    fail_msg: "{{ __langflow_key_credentials.summary }}: {{ __langflow_key_credentials.problems | join('; ') }}"
    quiet: true
  vars:
    __langflow_key_credentials: >-
      {{ (__langflow_key_integrity.stdout_lines | last | from_json).checks | selectattr('name', 'eq', 'credentials') | first }}
