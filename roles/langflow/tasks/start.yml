---
- name: Read the standby marker
  ansible.builtin.import_tasks: standby.yml

- name: Enable LangFlow at boot
  systemd_unit:
    name: langflow.service
    state: "{{ 'started' if ansible_check_mode and not __langflow_standby else omit }}"
    enabled: true
    daemon_reload: true
  register: __langflow_enabled

# The module treats a unit that systemd is retrying as started, so a broken release would delay the rollback of an upgrade by minutes.
# systemctl waits for the attempt and reports its result.
- name: Start LangFlow  # noqa: command-instead-of-module
  ansible.builtin.command: systemctl start langflow.service
  changed_when: true
  when: not ansible_check_mode and not __langflow_standby and __langflow_enabled.status.ActiveState != 'active'
  register: __langflow_started
  retries: "{{ langflow_start_tries | int - 1 }}"
  delay: 10
  until: __langflow_started is success

# A hung LangFlow counts as active. The health agent restarts it, which takes as long as any start.
- name: Wait until LangFlow is ready
  ansible.builtin.uri:
    url: "http://{{ langflow_address }}:{{ langflow_port }}/health_check"
    timeout: 5
  register: __langflow_health
  retries: "{{ langflow_ready_timeout | int // 5 }}"
  delay: 5
  until: __langflow_health.status == 200
  when: not ansible_check_mode and not __langflow_standby

# They started with LangFlow, and the pattern matches only running units. A broken tenant must not block the run that fixes it.
- name: Wait for the start of the node's tenants  # noqa: command-instead-of-module
  ansible.builtin.command: systemctl start langflow@*.service
  changed_when: false
  failed_when: false
  when: not ansible_check_mode and langflow_tenant_units | length > 0

- name: Save the LangFlow settings for a rollback
  ansible.builtin.import_tasks: save_settings.yml
