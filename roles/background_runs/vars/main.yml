---
# A tenant's unit and files have the suffix @NAME.
__background_runs_suffix: "{{ '@' ~ background_runs_instance if background_runs_instance is defined else '' }}"
__background_runs_name: langflow-ha-runs{{ __background_runs_suffix }}
# Each daemon has its own user, so that it can read only its own LangFlow's secrets.
__background_runs_user: "{{ 'tenant-runs-' ~ background_runs_instance if background_runs_instance is defined else 'langflow-ha-runs' }}"
__background_runs_home: /var/lib/{{ __background_runs_name }}
__background_runs_config: /etc/langflow-ha/runs{{ __background_runs_suffix }}.json
__background_runs_secrets: /etc/langflow-ha/runs{{ __background_runs_suffix }}.secrets
__background_runs_unit: /etc/systemd/system/{{ __background_runs_name }}.service
