---
- name: Check whether the retention job is installed
  ansible.builtin.stat:
    path: "{{ __retention_unit }}.timer"
    get_checksum: false
  register: __retention_timer

- name: Stop and remove the installed retention job
  when: __retention_timer.stat.exists
  block:
    - name: Stop the retention timer
      ansible.builtin.systemd_service:
        name: langflow-ha-retention.timer
        state: stopped
        enabled: false

    - name: Stop a running retention job
      ansible.builtin.systemd_service:
        name: langflow-ha-retention.service
        state: stopped

    - name: Remove the retention script and units
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ __retention_script }}", "{{ __retention_unit }}.timer", "{{ __retention_unit }}.service"]

    - name: Unload the retention units
      ansible.builtin.systemd_service:
        daemon_reload: true
