---
- name: Refuse a maintenance window that is too short
  ansible.builtin.assert:
    that: >-
      drill_schedule_random_delay_minutes | int + drill_schedule_limit_minutes | int
      <= drill_schedule_window_minutes | int
    quiet: true
    fail_msg: >-
      drill_schedule_random_delay_minutes ({{ drill_schedule_random_delay_minutes }}) and drill_schedule_limit_minutes
      ({{ drill_schedule_limit_minutes }}) do not fit into drill_schedule_window_minutes
      ({{ drill_schedule_window_minutes }}): late drills would always be skipped. Make the window longer.

- name: Check whether the drill metrics directory exists
  ansible.builtin.stat:
    path: "{{ drill_schedule_textfile_directory }}"
  register: __drill_schedule_textfile
  when: drill_schedule_textfile_directory | length > 0

# An existing directory belongs to the exporter's package and keeps its owner.
- name: Create the drill metrics directory
  ansible.builtin.file:
    path: "{{ drill_schedule_textfile_directory }}"
    state: directory
    owner: "{{ drill_schedule_user }}"
    mode: "0755"
  when:
    - drill_schedule_textfile_directory | length > 0
    - not __drill_schedule_textfile.stat.exists

- name: Test write access to the drill metrics directory
  ansible.builtin.command:
    argv: [runuser, -u, "{{ drill_schedule_user }}", --, test, -w, "{{ drill_schedule_textfile_directory }}"]
  register: __drill_schedule_writable
  check_mode: false
  changed_when: false
  failed_when: false
  when:
    - drill_schedule_textfile_directory | length > 0
    - __drill_schedule_textfile.stat.exists

- name: Fail if the drill metrics directory is not writable
  ansible.builtin.assert:
    that: __drill_schedule_writable is skipped or __drill_schedule_writable.rc == 0
    quiet: true
    fail_msg: >-
      {{ drill_schedule_user }} cannot write to {{ drill_schedule_textfile_directory }}. Grant write access, choose another directory of the
      textfile collector, or set drill_schedule_textfile_directory to "" to disable the metric.
