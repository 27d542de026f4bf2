---
# This node serves traffic, so a full disk would break more than the adoption.
- name: Read the free disk space on the controller
  ansible.builtin.command:
    argv: [df, -Pk, "{{ __adopt_here.path }}"]
  register: __adopt_room_here
  delegate_to: localhost
  connection: local
  become: false
  changed_when: false
  check_mode: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Read the free disk space on this node
  ansible.builtin.command:
    argv: [df, -Pk, "{{ __adopt_work }}"]
  register: __adopt_room
  changed_when: false
  check_mode: false

- name: Refuse a copy that would fill a disk
  ansible.builtin.assert:
    that: __adopt_free | int >= __adopt_needed | int
    fail_msg: >-
      {{ item.where }}: {{ __adopt_needed }} MiB are needed for the copy of the old instance, but only {{ __adopt_free }} MiB are free.
      {{ item.fix }}
    quiet: true
  loop:
    - where: "{{ __adopt_here.path }} on the controller"
      fix: Set the environment variable TMPDIR to a directory on another file system.
      df: "{{ __adopt_room_here.stdout }}"
      bytes: "{{ __adopt_copied.archive_bytes + __adopt_dumped.size | default(0) }}"
    - where: "{{ __adopt_work }} on {{ inventory_hostname }}"
      fix: Free disk space there, or mount a larger file system.
      df: "{{ __adopt_room.stdout }}"
      # The archive and its unpacked content.
      bytes: "{{ 2 * __adopt_copied.archive_bytes }}"
  loop_control:
    label: "{{ item.where }}"
  vars:
    # The number before the percentage, in KiB.
    __adopt_free: "{{ (item.df | regex_search('(\\d+)\\s+\\d+%', '\\1') | first | int) // 1024 }}"
    __adopt_needed: "{{ (item.bytes | int) // 1048576 + __adopt_reserve }}"
