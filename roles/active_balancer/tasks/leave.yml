---
- name: Move the traffic to another balancer
  ansible.builtin.import_tasks: restart.yml

- name: Drain the former balancer
  ansible.builtin.import_tasks: drain.yml
