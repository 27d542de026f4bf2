---
- name: Gather the LangFlow state of the nodes
  ansible.builtin.import_tasks: gather.yml

- name: Read the record of the last upgrade
  ansible.builtin.import_tasks: record.yml

- name: Check and confirm the rollback, then group the nodes
  ansible.builtin.include_tasks: "{{ item }}"
  loop: [undo_way.yml, confirm.yml, undo_group.yml, out_first.yml]
  vars:
    confirm_question: "{{ __upgrade_undo_summary }}"
    __upgrade_rolls: "{{ not __upgrade_restores | bool }}"
  when: __upgrade_others | length > 0
