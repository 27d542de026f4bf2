---
- name: Report which key the LangFlow database uses
  ansible.builtin.debug:
    msg: >-
      {{ {'former': 'The database uses the previous key, and all data can be re-encrypted with the new one.',
          'wanted': 'An interrupted run already re-encrypted the database with the new key. LangFlow gets the key now.',
          '': 'The key cannot be changed now: ' ~ __langflow_key_state.messages}[__langflow_key_state.key] }}
  run_once: true
