---
# A promotion changes the marker at any time, so every entry point that depends on it reads it again.
- name: Check whether the LangFlow node is at a standby site
  ansible.builtin.stat:
    path: "{{ langflow_standby_marker }}"
    get_checksum: false
  register: __langflow_marker
  when: langflow_standby_marker | length > 0
