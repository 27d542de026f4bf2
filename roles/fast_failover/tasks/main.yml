---
- name: Install the fast failover daemon
  ansible.builtin.include_tasks: install.yml
  when: fast_failover_enabled

- name: Configure the fast failover daemon
  ansible.builtin.include_tasks: configure.yml
  when: fast_failover_enabled

- name: Run the fast failover daemon
  ansible.builtin.include_tasks: service.yml
  when: fast_failover_enabled

- name: Remove the fast failover daemon
  ansible.builtin.include_tasks: remove.yml
  when: not fast_failover_enabled
