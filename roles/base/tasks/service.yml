---
- name: Check whether chrony is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/chrony.service
  register: __base_chrony
  when: ansible_check_mode

- name: Start and enable chrony
  ansible.builtin.systemd_service:
    name: chrony.service
    state: started
    enabled: true
  when:
    - base_time_sync_enabled
    - not ansible_check_mode or __base_chrony.stat.exists
