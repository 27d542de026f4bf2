---
- name: Have LangFlow start with the node
  systemd_service:
    name: langflow.service
    state: "{{ 'started' if ansible_check_mode else omit }}"
    enabled: true
    daemon_reload: true
  register: __langflow_enabled

# To the module a unit that systemd is trying again is started: a release that cannot start would be waited for, minutes in which an upgrade
# could have gone back. systemctl waits for that try, and tells how it ended.
- name: Start LangFlow  # noqa: command-instead-of-module
  ansible.builtin.command: systemctl start langflow.service
  changed_when: true
  when: not ansible_check_mode and __langflow_enabled.status.ActiveState != 'active'
  register: __langflow_started
  retries: "{{ langflow_start_tries | int - 1 }}"
  delay: 10
  until: __langflow_started is success

# One that hangs is active, and the health agent restarts it: that takes as long as any start.
- name: Wait until LangFlow is ready
  ansible.builtin.uri:
    url: "http://{{ langflow_address }}:{{ langflow_port }}/health_check"
    timeout: 5
  register: __langflow_health
  retries: "{{ langflow_ready_timeout | int // 5 }}"
  delay: 5
  until: __langflow_health.status == 200
  when: not ansible_check_mode

- name: Keep the settings for a way back
  ansible.builtin.import_tasks: keep.yml
