---
- name: Install the node exporter package
  ansible.builtin.apt:
    name: prometheus-node-exporter
    state: present
    install_recommends: false
    lock_timeout: 600
  when: "'prometheus-node-exporter' not in ansible_facts['packages'] | default({})"
