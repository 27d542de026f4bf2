---
# The command is installed first and removed last.
- name: Check whether langflow-ha-site-files is installed
  ansible.builtin.stat:
    path: "{{ __site_files_command }}"
    get_checksum: false
  register: __site_files_installed
