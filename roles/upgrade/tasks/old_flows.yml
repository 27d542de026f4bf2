---
- name: Find the new release
  ansible.builtin.find:
    paths: "{{ upgrade_directory }}/releases"
    patterns: "{{ upgrade_version }}-*"
    file_type: directory
  register: __upgrade_installed

- name: Check the flows with the new release's lfx
  ansible.builtin.include_role:
    name: flows
  vars:
    flows_verb: check
    flows_lfx: "{{ (__upgrade_installed.files | sort(attribute='mtime') | last).path }}/venv/bin/lfx"
