---
- name: Record that the node uses PgBouncer
  ansible.builtin.import_tasks: mark.yml

- name: Deploy PgBouncer
  ansible.builtin.include_tasks: "{{ part }}.yml"
  loop: [install, configure, service]
  loop_control:
    loop_var: part
  when: pgbouncer_serves
