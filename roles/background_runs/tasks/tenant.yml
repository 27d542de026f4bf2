---
- name: Deploy langflow-ha-runs with a tenant's settings
  vars:
    background_runs_instance: "{{ __background_runs_tenant.name }}"
    background_runs_http_port: "{{ __background_runs_tenant.runs_port }}"
    background_runs_repeatable_flows: "{{ __background_runs_tenant.repeatable_flows | default([], true) }}"
    background_runs_langflows: "{{ background_runs_members | selectattr('name', 'in', __background_runs_tenant.nodes) }}"
    background_runs_invocation: /run/systemd/units/invocation:{{ __background_runs_tenant.unit }}
    background_runs_database_name: "{{ __background_runs_tenant.database }}"
    background_runs_database_user: "{{ __background_runs_tenant.role }}"
    background_runs_database_password: "{{ lookup('ansible.builtin.vars', __background_runs_tenant.secrets.database_password) }}"
  block:
    - name: Deploy a tenant's langflow-ha-runs
      ansible.builtin.import_role:
        name: node_daemon
      vars:
        node_daemon_name: "{{ __background_runs_name }}"
        node_daemon_user: "{{ __background_runs_user }}"
        node_daemon_home: "{{ __background_runs_home }}"
        node_daemon_program: runs
        node_daemon_config: "{{ __background_runs_config }}"
        node_daemon_secrets: "{{ __background_runs_secrets }}"
        node_daemon_no_log: "{{ background_runs_no_log }}"
        node_daemon_notify: Restart the outdated langflow-ha-runs of tenants

    - name: Check for a pending restart of a tenant's langflow-ha-runs
      ansible.builtin.import_role:
        name: unread
      vars:
        unread_files: ["{{ __background_runs_config }}", "{{ __background_runs_secrets }}", "{{ __background_runs_unit }}"]
        unread_since: /run/systemd/units/invocation:{{ __background_runs_name }}.service
        unread_notify: Restart the outdated langflow-ha-runs of tenants

    # The tenants share one handler, which must leave the other tenants' daemons alone.
    - name: Record the pending restart of a tenant's langflow-ha-runs  # noqa: no-handler
      ansible.builtin.set_fact:
        __background_runs_outdated: "{{ __background_runs_outdated | default([]) | union([__background_runs_name ~ '.service']) }}"
      when: __unread_found is changed
