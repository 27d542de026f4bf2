---
- name: Stop the application that uses the database
  ansible.builtin.systemd_service:
    name: "{{ restore_application_unit }}"
    state: stopped
