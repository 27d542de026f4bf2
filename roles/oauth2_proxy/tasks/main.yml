---
- name: Install oauth2-proxy
  ansible.builtin.import_tasks: install.yml

- name: Configure oauth2-proxy
  ansible.builtin.import_tasks: configure.yml

- name: Run oauth2-proxy
  ansible.builtin.import_tasks: service.yml
