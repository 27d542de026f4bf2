---
- name: Install the retention script
  ansible.builtin.copy:
    src: retention.sql
    dest: "{{ __retention_script }}"
    owner: root
    group: root
    mode: "0644"
