---
- name: Gather the LangFlow state of the nodes
  ansible.builtin.import_tasks: gather.yml

- name: Evaluate the database migrations
  ansible.builtin.import_tasks: judge.yml

- name: Plan the upgrade
  ansible.builtin.import_tasks: plan.yml

- name: Run the pre-checks of a canary upgrade
  ansible.builtin.include_tasks: alone.yml
  when: upgrade_only_node | length > 0

- name: Check and confirm the upgrade, then group the nodes
  ansible.builtin.include_tasks: "{{ item }}"
  loop: [resume.yml, findings.yml, confirm.yml, group.yml, out_first.yml]
  vars:
    confirm_question: "{{ __upgrade_summary }}"
    __upgrade_rolls: "{{ not __upgrade_stops | bool }}"
  when: __upgrade_others | length > 0
