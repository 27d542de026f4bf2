---
- name: Deploy the sandbox
  ansible.builtin.include_tasks: "{{ part }}.yml"
  loop: [install, configure, service]
  loop_control:
    loop_var: part
  when: __sandbox_enabled

- name: Remove the sandbox's rules
  ansible.builtin.import_tasks: remove.yml
  when: not __sandbox_enabled
