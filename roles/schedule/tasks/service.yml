---
- name: Check whether the timer unit exists
  ansible.builtin.stat:
    path: "/etc/systemd/system/{{ schedule_name }}.timer"
  register: __schedule_timer

# A running timer keeps its calculated trigger time until it is restarted.
- name: Start or stop the timer
  systemd_unit:
    name: "{{ schedule_name }}.timer"
    enabled: "{{ schedule_enabled }}"
    state: "{{ 'stopped' if not schedule_enabled | bool else 'restarted' if __schedule_units is changed else 'started' }}"
    daemon_reload: true
  when: not ansible_check_mode or __schedule_timer.stat.exists
