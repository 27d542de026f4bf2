---
- name: Check whether the overload receiver unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-overload.service
  register: __overload_unit

- name: Start or stop the overload receiver
  systemd_unit:
    name: langflow-ha-overload.service
    enabled: "{{ overload_enabled }}"
    state: "{{ 'started' if overload_enabled | bool else 'stopped' }}"
    daemon_reload: true
  when: __overload_unit.stat.exists
