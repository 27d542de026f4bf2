---
- name: Run the operation and continue after a failure
  block:
    - name: Run the operation under load
      ansible.builtin.include_tasks: under_load.yml
  rescue:
    - name: Record the failed operation
      ansible.builtin.set_fact:
        failed_operations: "{{ failed_operations | default([]) + [work.name] }}"
