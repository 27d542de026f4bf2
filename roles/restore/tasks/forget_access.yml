---
- name: Remove the readings, unless a database still lacks its own
  ansible.builtin.file:
    path: "{{ __restore_access_file }}"
    state: absent
  when: >-
    ansible_play_hosts | map('extract', hostvars) | selectattr('__restore_carried', 'defined')
    | map(attribute='__restore_carried.results') | flatten | map(attribute='rc') | unique | list == [0]
