---
- name: Look for the units of the other modes
  ansible.builtin.stat:
    path: "{{ item.files | last }}"
    get_checksum: false
  loop: "{{ __dns_failover_modes | rejectattr('mode', 'eq', dns_failover_mode) }}"
  loop_control:
    label: "{{ item.mode }}"
  register: __dns_failover_others

- name: Stop and disable the units of the other modes
  systemd_unit:
    name: "{{ item }}"
    enabled: false
    state: stopped
  loop: "{{ __dns_failover_others.results | selectattr('stat.exists') | map(attribute='item.unit') }}"

- name: Remove the files of the other modes
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: "{{ __dns_failover_modes | rejectattr('mode', 'eq', dns_failover_mode) | map(attribute='files') | flatten }}"
