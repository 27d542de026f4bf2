---
# Run after a secret rotation. A rollback to another release then uses the current settings, as it does when none were saved.
- name: Find the settings saved with LangFlow releases
  ansible.builtin.find:
    paths: "{{ __langflow_releases_dir }}"
    patterns: langflow.env
    recurse: true
    depth: 2
  register: __langflow_kept_settings

- name: Read the active LangFlow release
  ansible.builtin.stat:
    path: /opt/langflow/current
  register: __langflow_current

- name: Delete the outdated settings of inactive LangFlow releases
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: absent
  loop: >-
    {{ __langflow_kept_settings.files
       | rejectattr('path', 'match', (__langflow_current.stat.lnk_source | default('/') | regex_escape) ~ '/') }}
  loop_control:
    label: "{{ item.path }}"
