---
# Backup, restore.
# Uses a host name, because pgBackRest does not match IP addresses in certificates. Prefers the backend proxy, which finds a live member.
__store_for_databases: >-
  {{ 'https://localhost:9010' if __is.langflow
     else 'https://' ~ (__name if __is.minio else (__members.minio | map(attribute='name') | first | default(''))) | dns_name ~ ':9000' }}
backup_enabled: "{{ __backup_target != 'none' }}"
backup_site_name: "{{ __site_name }}"
backup_paired: "{{ __paired }}"
backup_passphrase: "{{ secret_backup_passphrase }}"
backup_target_directory: "{{ backup_directory if __backup_target == 'directory' else '' }}"
backup_target_s3: >-
  {{ {'minio': {'endpoint': __store_for_databases, 'bucket': 'langflow-backup', 'region': 'us-east-1', 'ca_file': '/etc/langflow-ha/tls/ca.crt'},
      's3': {'endpoint': backup_s3_endpoint | default(''), 'bucket': backup_s3_bucket | default(''), 'region': backup_s3_region | default('us-east-1')}
     }[__backup_target] | combine({'access_key': secret_backup_access_key, 'secret_key': secret_backup_secret_key})
     if __backup_target in ['minio', 's3'] else {} }}
backup_files_s3: >-
  {{ {'endpoint': __store_for_databases if __storage == 'minio' else external_s3_endpoint, 'bucket': langflow_s3_bucket,
      'region': langflow_s3_region, 'ca_file': '/etc/langflow-ha/tls/ca.crt' if __storage == 'minio' else '',
      'access_key': secret_object_store_access_key, 'secret_key': secret_object_store_secret_key}
     if __storage in ['minio', 's3'] else {} }}
backup_tenants: >-
  {%- set found = [] -%}
  {%- for entry in __tenants -%}
  {{- found.append({'name': entry.name, 'role': entry.role, 'database': entry.database, 'vector_database': entry.vector_database,
                    'files_s3': backup_files_s3 | combine({'bucket': entry.bucket,
                                                           'access_key': lookup('ansible.builtin.vars', entry.secrets.access_key),
                                                           'secret_key': lookup('ansible.builtin.vars', entry.secrets.secret_key)})}) -}}
  {%- endfor -%}
  {{- found -}}
backup_files_directory: "{{ langflow_shared_directory }}"
backup_files_owner_id: "{{ langflow_user_id }}"
backup_configuration_directory: "{{ inventory_dir }}"
backup_patroni_url: "https://{{ __address | url_host }}:8008"
backup_database_version: "{{ postgresql_version | default(__platform_postgresql) }}"
backup_database_login: "{{ __database_login }}"
backup_langflow_version: "{{ __langflow_version }}"
backup_database_directory: >-
  {{ postgresql_data_dir | default('/var/lib/postgresql/' ~ backup_database_version ~ '/' ~ backup_site_name) }}
restore_site_name: "{{ backup_site_name }}"
restore_patroni_url: "{{ '' if __external_database else backup_patroni_url }}"
restore_scope: "{{ backup_site_name }}"
restore_data_dir: "{{ backup_database_directory }}"
restore_application_nodes: "{{ groups['langflow'] | default([]) }}"
restore_database_port: "{{ backup_database_port | default(5432) }}"
restore_instances: >-
  {{ [{'name': '', 'database': backup_database_name | default('langflow'), 'role': __database_login}]
     + __tenants | map('dict2items') | map('selectattr', 'key', 'in', ['name', 'database', 'role'])
       | map('list') | map('items2dict') | list }}
restore_tenant_names: "{{ __tenants | map(attribute='name') | list }}"
restore_tenant_units: "{{ __tenants_here | map(attribute='unit') | list }}"
staging_site_name: "{{ backup_site_name }}"
staging_inventory: "{{ inventory_dir }}"
staging_node_name: "{{ __name }}"
staging_command: "{{ __controller_command }}"
staging_patroni_url: "{{ backup_patroni_url }}"
staging_superuser: "{{ langflow_superuser | default('admin') }}"
staging_instances: "{{ __first_of_instances }}"
