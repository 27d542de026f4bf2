---
- name: Re-encrypt the requests of LangFlow's stored runs
  ansible.builtin.command:
    argv: "{{ __langflow_key_node + ['langflow-key-runs'] }}"
    stdin: "{{ __langflow_key_both }}"
  register: __langflow_key_runs
  # This task hides its output because its input has the keys. The next task reports errors.
  failed_when: false
  changed_when: __langflow_key_runs.stdout_lines | last | default(0) | int > 0
  run_once: true
  no_log: true

- name: Check that the stored runs have the new key
  ansible.builtin.assert:
    that: __langflow_key_runs.rc == 0
    fail_msg: >-
      Fix this error and run the playbook again:
      {{ __langflow_key_runs.stderr_lines[-3:] | join(' ') or __langflow_key_runs.msg }}
    quiet: true
