---
- name: Copy the inventory files to the backup staging directory
  ansible.builtin.copy:
    src: "{{ backup_configuration_directory }}/{{ item }}"
    dest: "{{ backup_work_directory }}/config/{{ item | dirname }}/"
    owner: root
    group: root
    mode: "0600"
    directory_mode: "0700"
    decrypt: false
  diff: false
  loop: "{{ __backup_configuration }}"

- name: List the staged inventory files
  ansible.builtin.find:
    paths: "{{ backup_work_directory }}/config"
    recurse: true
    hidden: true
    file_type: any
  register: __backup_configuration_there

# Everything in this directory goes into the next backup, so remove files that were deleted or are excluded.
- name: Remove obsolete staged inventory files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: >-
    {{ __backup_configuration_there.files | rejectattr('isdir') | map(attribute='path')
       | difference(__backup_configuration | map('regex_replace', '^', backup_work_directory ~ '/config/')) }}
