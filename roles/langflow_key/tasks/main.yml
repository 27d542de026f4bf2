---
# On every node, because a different node may do the re-encryption later.
- name: Prepare the LangFlow key migration
  ansible.builtin.import_tasks: prepare.yml

- name: Detect which key the LangFlow database uses
  ansible.builtin.include_tasks: script.yml
  vars:
    __langflow_key_verb: look

- name: Report the LangFlow key status
  ansible.builtin.import_tasks: report.yml
