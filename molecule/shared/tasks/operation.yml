---
- name: Try it, and go on when it fails
  block:
    - name: Do it under load
      ansible.builtin.include_tasks: under_load.yml
  rescue:
    - name: Remember the failure
      ansible.builtin.set_fact:
        failed_operations: "{{ failed_operations | default([]) + [work.name] }}"
