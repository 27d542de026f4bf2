---
- name: Re-encrypt the LangFlow database with the new key
  ansible.builtin.include_tasks: script.yml
  vars:
    __langflow_key_verb: change
