---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the langflow-ha-runs unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-runs.service
  register: __background_runs_unit
  when: ansible_check_mode

- name: Start and enable langflow-ha-runs
  systemd_service:
    name: langflow-ha-runs.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __background_runs_unit.stat.exists
