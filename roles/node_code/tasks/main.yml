---
- name: Install langflow-ha-node once per run
  ansible.builtin.include_tasks: install.yml
  when: __node_code_published is undefined
