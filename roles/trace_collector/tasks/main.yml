---
- name: Install the trace collector
  ansible.builtin.include_tasks: install.yml
  when: trace_collector_enabled

- name: Configure the trace collector
  ansible.builtin.include_tasks: configure.yml
  when: trace_collector_enabled

- name: Run the trace collector
  ansible.builtin.include_tasks: service.yml
  when: trace_collector_enabled
