---
# One systemctl call is faster than one module call per timer.
- name: Read the state of the backup timers
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'show', '--property=Id,ActiveState,UnitFileState'] + __backup_timer_names }}"
  register: __backup_states
  changed_when: false
  check_mode: false

- name: Start and enable the backup timers
  systemd_unit:
    name: "langflow-ha-backup-{{ item.name }}.timer"
    state: started
    enabled: true
    daemon_reload: "{{ __backup_units_changed }}"
  loop: "{{ __backup_wanted_jobs }}"
  loop_control:
    label: "{{ item.name }}"
  vars:
    __backup_units_changed: "{{ __backup_service_units is changed or __backup_timer_units is changed }}"
    __backup_running: >-
      {{ __backup_states.stdout | regex_findall('(?m)^Id=(.+)\nActiveState=active\nUnitFileState=enabled$') }}
  when:
    - not ansible_check_mode or not __backup_units_changed
    - __backup_units_changed or 'langflow-ha-backup-' ~ item.name ~ '.timer' not in __backup_running
