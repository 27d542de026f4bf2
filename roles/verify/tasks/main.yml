---
# In check mode the nodes may not be deployed yet.
- name: Check LangFlow's health through the VIP
  ansible.builtin.import_tasks: answers.yml
  when: not ansible_check_mode

- name: Check the VIP owner
  ansible.builtin.import_tasks: owner.yml
  when: not ansible_check_mode

- name: Check a flow run through the VIP
  ansible.builtin.import_tasks: flow.yml
  run_once: true
  when: not ansible_check_mode
