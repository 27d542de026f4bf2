---
- name: Read the upgrade record file
  ansible.builtin.slurp:
    src: "{{ __upgrade_record_file }}"
  register: __upgrade_noted
  failed_when: false
  check_mode: false

- name: Parse the upgrade record
  ansible.builtin.set_fact:
    __upgrade_record: "{{ __upgrade_noted.content | default('e30=') | b64decode | from_json }}"
