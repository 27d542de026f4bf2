---
# Starts the previous release on a drained node and returns it to traffic. Included by _upgrade_rolling.yml and _rollback_rolling.yml.
- name: Stop LangFlow
  ansible.builtin.include_role:
    name: langflow
    tasks_from: stop

- name: Switch to the previous LangFlow release
  ansible.builtin.include_role:
    name: langflow
    tasks_from: rollback
  vars:
    langflow_former_release: "{{ __upgrade_back_to }}"

- name: Start LangFlow
  ansible.builtin.include_role:
    name: langflow
    tasks_from: start

- name: Restart the services that use LangFlow's Python environment
  ansible.builtin.include_role:
    name: upgrade
    tasks_from: settle

- name: Return the LangFlow node to traffic
  ansible.builtin.include_tasks: undrain.yml
