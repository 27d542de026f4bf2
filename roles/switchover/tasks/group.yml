---
- name: Show the switchover plan
  ansible.builtin.debug:
    msg: "{{ switchover_what }}: from {{ __switchover_from | first }} to {{ switchover_to or 'an automatically chosen node' }}"

- name: Group the current leader for the switchover
  ansible.builtin.add_host:
    name: "{{ __switchover_from | first }}"
    groups: ["switchover_{{ switchover_what }}"]
  changed_when: false
