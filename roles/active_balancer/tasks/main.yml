---
- name: Prepare the balancer for the election
  ansible.builtin.import_tasks: prove.yml
