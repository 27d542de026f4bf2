---
# Stopped first, so that the archive has the data that a daemon saves when it exits.
- name: Stop and archive the daemons that the kit takes over
  ansible.builtin.script:
    cmd: >-
      take-over {{ item.name | quote }} {{ item.units | join(' ') | quote }} {{ (item.files + item.kept) | map('quote') | join(' ') }}
  loop: "{{ base_taken_over }}"
  loop_control:
    label: "{{ item.name }}"
  register: __base_taken_over

- name: Report the daemons that the kit takes over
  ansible.builtin.debug:
    msg: "{{ item.stdout | default(item.item.name ~ ' would be stopped, and its files archived in /var/backups.') | trim }}"
  loop: "{{ __base_taken_over.results | default([]) }}"
  loop_control:
    label: "{{ item.item.name }}"
  changed_when: ansible_check_mode
