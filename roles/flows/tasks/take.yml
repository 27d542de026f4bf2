---
# The paths are untrusted: they come from the user that runs flows, and they name files on the controller.
- name: Validate the paths of the pulled flows
  ansible.builtin.assert:
    that: __flows_strange | length == 0
    fail_msg: >-
      The node returned {{ __flows_strange | join(', ') }}, but a flow's path in the work tree must be PROJECT/NAME.json. Rename the project, or
      check what else runs as {{ flows_run_as }} on the node.
    quiet: true
  vars:
    __flows_strange: "{{ __flows_result.written | reject('match', '[^./][^/]*/[^./][^/]*\\.json\\Z') | list }}"

- name: Create the project directories in the work tree
  ansible.builtin.file:
    path: "{{ flows_repository }}/{{ flows_directory }}/{{ item }}"
    state: directory
    mode: "0755"
  loop: "{{ __flows_result.written | map('dirname') | unique }}"
  delegate_to: localhost
  become: false

- name: Write the pulled flows to the work tree
  ansible.builtin.copy:
    content: "{{ item.value }}"
    dest: "{{ flows_repository }}/{{ flows_directory }}/{{ item.key }}"
    mode: "0644"
  loop: "{{ __flows_result.written | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  delegate_to: localhost
  become: false
