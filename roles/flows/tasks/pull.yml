---
- name: Check the flows work tree for uncommitted changes
  ansible.builtin.command:
    argv: [git, -C, "{{ flows_repository }}", status, --porcelain, --, "{{ flows_directory }}"]
  register: __flows_edited
  changed_when: false
  check_mode: false
  delegate_to: localhost
  become: false

- name: Refuse to overwrite uncommitted flow changes
  ansible.builtin.assert:
    that: __flows_edited.stdout | length == 0
    fail_msg: >-
      A pull would overwrite uncommitted changes in {{ flows_repository }}/{{ flows_directory }}. Commit them, or stash them with git stash -u.
      {{ __flows_edited.stdout }}
    quiet: true

# A flow whose ID is already in the tree keeps its file name.
- name: Copy the work tree's flows to the node
  ansible.builtin.copy:
    src: "{{ flows_repository }}/{{ flows_directory }}/"
    dest: "{{ __flows_tree.path }}/"
    owner: "{{ flows_run_as }}"
    mode: "0600"
    directory_mode: "0700"
  when: (flows_repository ~ '/' ~ flows_directory) is directory
  check_mode: false
  changed_when: false
