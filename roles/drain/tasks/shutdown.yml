---
- name: Install the unit that orders the shutdown
  ansible.builtin.template:
    src: langflow-ha-shutdown.service.j2
    dest: /etc/systemd/system/langflow-ha-shutdown.service
    owner: root
    group: root
    mode: "0644"
  register: __drain_unit

- name: Start and enable the unit that orders the shutdown
  systemd_unit:
    name: langflow-ha-shutdown.service
    state: started
    enabled: true
    daemon_reload: true
    # A backend may be waiting for its quorum.
    no_block: true
  when: not (ansible_check_mode and __drain_unit is changed)
