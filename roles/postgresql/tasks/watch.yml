---
# These units cover cases in which Patroni does not recover by itself. The scripts explain why.
- name: Write the Patroni recovery units
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "/etc/systemd/system/{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - langflow-ha-clock-step.service
    - langflow-ha-clock-step.timer
    - langflow-ha-stuck-standby.service
    - langflow-ha-stuck-standby.timer
    - patroni.service.d/langflow-ha-repair.conf
  register: __postgresql_watch_units

- name: Start the Patroni recovery timers for clock steps and stuck standbys
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: started
    enabled: true
    daemon_reload: "{{ __postgresql_watch_units is changed }}"
  loop: [langflow-ha-clock-step.timer, langflow-ha-stuck-standby.timer]
  when: not ansible_check_mode or __postgresql_watch_units is not changed
