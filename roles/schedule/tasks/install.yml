---
- name: Validate the calendar expression with systemd-analyze
  ansible.builtin.command:
    argv: [systemd-analyze, calendar, "{{ schedule_calendar }}"]
  check_mode: false
  changed_when: false
