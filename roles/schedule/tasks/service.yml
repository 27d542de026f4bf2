---
- name: Look for the timer
  ansible.builtin.stat:
    path: "/etc/systemd/system/{{ schedule_name }}.timer"
  register: __schedule_timer

# A running timer keeps the moment that it has calculated until it is started again.
- name: Start or stop the timer
  systemd_service:
    name: "{{ schedule_name }}.timer"
    enabled: "{{ schedule_enabled }}"
    state: "{{ 'stopped' if not schedule_enabled | bool else 'restarted' if __schedule_units is changed else 'started' }}"
    daemon_reload: true
  when: not ansible_check_mode or __schedule_timer.stat.exists
