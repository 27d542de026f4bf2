---
- name: List the installed units to stop
  ansible.builtin.command:
    argv: [systemctl, list-unit-files, --plain, --no-legend, "{{ item }}"]
  loop: "{{ removal_units }}"
  register: __removal_files
  # Exit code 1: no unit matches the pattern.
  failed_when: __removal_files.rc not in [0, 1]
  changed_when: false
  check_mode: false

- name: Stop and disable the units of the removed node
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  # Template units cannot be stopped. Their instances end with the unit that starts them.
  loop: >-
    {{ __removal_files.results | map(attribute='stdout_lines') | flatten | map('split') | map('first') | unique
       | reject('in', removal_kept_units) | reject('search', '@[.]') }}
