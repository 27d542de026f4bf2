---
- name: Report which key the LangFlow database uses
  ansible.builtin.debug:
    msg: >-
      {{ {'former': 'The database has the former key, and everything can be encrypted with the new one.',
          'wanted': 'The database has the new key already, from a run that was interrupted. LangFlow gets it now.',
          '': 'The key cannot change now: ' ~ __langflow_key_state.said}[__langflow_key_state.key] }}
  run_once: true
