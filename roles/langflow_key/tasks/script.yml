---
# Parameter: __langflow_key_verb, look or change. Runs on one node, because all nodes share the database.
- name: Run LangFlow's key migration script
  ansible.builtin.command:
    argv: "{{ __langflow_key_node + ['langflow-key', __langflow_key_verb, __langflow_key_lib ~ '/migrate_secret_key.py'] }}"
    stdin: "{{ __langflow_key_both }}"
  register: __langflow_key_ran
  # This task hides its output because its input has the keys. The next task reports errors.
  failed_when: false
  changed_when: __langflow_key_verb == 'change' and __langflow_key_ran.stdout is search('"key". "wanted"')
  check_mode: false
  run_once: true
  no_log: true

- name: Check that the key migration script completed
  ansible.builtin.assert:
    that: __langflow_key_ran.rc == 0
    fail_msg: "Fix this error and run the playbook again: {{ __langflow_key_ran.stderr_lines | last | default(__langflow_key_ran.msg) }}"
    quiet: true

# Only the last line is JSON: LangFlow's libraries may log before it.
- name: Record which key the LangFlow database uses
  ansible.builtin.set_fact:
    __langflow_key_state: "{{ __langflow_key_ran.stdout_lines | last | from_json }}"
