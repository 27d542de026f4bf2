---
# The user and the state directory stay, so that no other account inherits the tenant's files.
- name: Look for the unit of the tenant {{ __tenant_leaving }}
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow@{{ __tenant_leaving }}.service
  register: __tenant_unit

- name: Stop and disable the tenant {{ __tenant_leaving }}
  ansible.builtin.systemd_service:
    name: langflow@{{ __tenant_leaving }}.service
    state: stopped
    enabled: false
  when: __tenant_unit.stat.exists

- name: Remove the langflow-ha-runs of the tenant {{ __tenant_leaving }}
  ansible.builtin.include_role:
    name: background_runs
    tasks_from: remove
  vars:
    background_runs_instance: "{{ __tenant_leaving }}"

- name: Remove the sandbox of the tenant {{ __tenant_leaving }}
  ansible.builtin.include_role:
    name: sandbox
    tasks_from: "{{ __tenant_part }}"
  loop: [remove, retire]
  loop_control:
    loop_var: __tenant_part
  vars:
    sandbox_instance: "{{ __tenant_leaving }}"
    sandbox_mode: disabled
    sandbox_squid_shared: true

# The environment file goes last, so that the next run completes an interrupted removal.
- name: Remove the unit and the secrets of the tenant {{ __tenant_leaving }}
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/langflow@{{ __tenant_leaving }}.service
    - /etc/systemd/system/langflow@{{ __tenant_leaving }}.service.d
    - /etc/langflow/drained@{{ __tenant_leaving }}
    - /etc/langflow/tenants/{{ __tenant_leaving }}.env
    - /etc/langflow/tenants/{{ __tenant_leaving }}.provided
  diff: false
