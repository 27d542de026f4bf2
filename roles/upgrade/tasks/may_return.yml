---
- name: Check whether the previous release knows the schema
  ansible.builtin.command:
    argv: ["{{ upgrade_admin }}", --release, "{{ __upgrade_back_to }}", knows-schema]
  register: __upgrade_known
  failed_when: __upgrade_known.rc not in [0, 1]
  changed_when: false
