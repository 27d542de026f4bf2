---
# Entry point for later plays (serial: 1, node already drained). LangFlow finishes running work before it stops.
- name: Read the standby marker
  ansible.builtin.import_tasks: standby.yml

- name: Restart LangFlow
  systemd_unit:
    name: langflow.service
    state: restarted
    daemon_reload: true
  when: not __langflow_standby

- name: Wait until LangFlow is ready
  ansible.builtin.uri:
    url: "http://{{ langflow_address }}:{{ langflow_port }}/health_check"
    timeout: 5
  register: __langflow_health
  retries: 24
  delay: 5
  until: __langflow_health.status == 200
  when: not ansible_check_mode and not __langflow_standby

- name: Save the LangFlow settings for a rollback
  ansible.builtin.import_tasks: save_settings.yml
