---
- name: Order the node's shutdown
  ansible.builtin.import_tasks: shutdown.yml

- name: Recover from an interrupted drain
  ansible.builtin.import_tasks: recover.yml
