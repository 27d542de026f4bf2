---
- name: Reload systemd for the LangFlow unit
  ansible.builtin.systemd_service:
    daemon_reload: true
  when: __langflow_unit is changed and not ansible_check_mode

- name: Stop LangFlow
  ansible.builtin.systemd_service:
    name: langflow.service
    state: stopped
    enabled: false
  when: langflow_state == 'stopped' and (not ansible_check_mode or __langflow_complete.stat.exists)

- name: Start LangFlow
  when: langflow_state == 'started' and (not ansible_check_mode or __langflow_complete.stat.exists)
  block:
    - name: Read the LangFlow schema revision
      ansible.builtin.command: "{{ __langflow_lib }}/langflow-admin schema"
      register: __langflow_schema
      changed_when: false
      check_mode: false
      retries: 12
      delay: 5
      until: __langflow_schema.rc == 0
      when: not __langflow_running and not __langflow_standby

    # LangFlow's migrations take a lock, but its seed data is duplicated if all nodes start on an empty database at once.
    - name: Start LangFlow on one node first if the database is empty
      ansible.builtin.systemd_service:
        name: langflow.service
        state: started
        enabled: true
      register: __langflow_first
      retries: 3
      delay: 10
      until: __langflow_first is success
      run_once: true
      when: __langflow_schema.stdout | default('') == 'empty'

    - name: Start LangFlow on all nodes
      ansible.builtin.import_tasks: start.yml

# At a writing site the upgrade does this. The previous release is deleted some upgrades later.
- name: Restart the units that use LangFlow's Python environment at a standby site  # noqa: command-instead-of-module no-handler
  ansible.builtin.command:
    argv: [systemctl, try-restart, "{{ item }}"]
  loop: "{{ langflow_dependent_units }}"
  register: __langflow_dependent
  changed_when: __langflow_dependent.rc == 0
  # 5: the unit is not deployed yet.
  failed_when: __langflow_dependent.rc not in [0, 5]
  when: __langflow_standby and __langflow_activated is changed
