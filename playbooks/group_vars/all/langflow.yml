---
# --- langflow and the backend proxy ---
backend_proxy_address: "{{ __address }}"
backend_proxy_inbound_ports: "{{ [7868] + __tenant_ports }}"
# Also without a login, so that a LangFlow that has yet to restart after its removal still gets through.
backend_proxy_outbound_url: "{{ langflow_proxy_url | default('') }}"
langflow_proxy_relay: "{{ 'http://127.0.0.1:3130' if '@' in backend_proxy_outbound_url else '' }}"
backend_proxy_postgresql_members: "{{ __members.postgresql }}"
backend_proxy_valkey_members: "{{ __members.valkey }}"
backend_proxy_valkey_password: "{{ secret_valkey_password }}"
backend_proxy_minio_members: "{{ __members.minio }}"
# An operator who accepted the downtime of a MinIO root password rotation need not accept it twice.
minio_accept: "{{ rotate_secrets_accept | default([]) }}"
langflow_address: "{{ __address }}"
langflow_standby_marker: "{{ __standby_marker if __paired else '' }}"
langflow_dependent_units: "{{ upgrade_dependent_units }}"
langflow_public_url: "https://{{ __public_name }}"
langflow_cluster_addresses: "{{ (__members.cluster | map(attribute='address') | list) + __vip_addresses + [__public_name] }}"
langflow_superuser_password: "{{ secret_langflow_superuser_password }}"
langflow_superuser_former_password: "{{ secret_langflow_superuser_password_former | default('') }}"
# While the database may still be encrypted with the previous key, no other playbook may deploy the new one.
langflow_secret_key: >-
  {{ undef(hint="A rotation of LangFlow's secret key has not finished: run playbooks/rotate_langflow_key.yml first.")
     if secret_langflow_secret_key_former is defined else secret_langflow_secret_key }}
langflow_cache_signing_key: "{{ secret_langflow_cache_signing_key }}"
langflow_database_user: "{{ __database_login }}"
langflow_database_password: "{{ secret_langflow_database_password }}"
# Longer than the backend proxy lets a connection wait for a primary.
langflow_database_connect_timeout: "{{ backend_proxy_database_wait_seconds | default(15) | int + 5 }}"
# Each of the two limits is the other's default. hostvars has no role defaults, so this is not a cycle.
langflow_default_upload_megabytes: >-
  {{ [([inventory_hostname] + groups['balancer'] | default([])) | host_values(hostvars, 'haproxy_max_body_bytes')
      | first | default(268435456) | int // 1048576, 1] | max }}
haproxy_default_body_bytes: >-
  {{ groups['langflow'] | default([]) | map('extract', hostvars)
     | map(attribute='langflow_max_upload_megabytes', default=256) | map('int') | max | default(256) * 1048576 }}
langflow_job_queue: "{{ 'redis' if __members.valkey else 'asyncio' }}"
langflow_valkey_password: "{{ valkey_client_password or secret_valkey_password }}"
langflow_storage: "{{ 'nfs' if __storage == 'nfs' else 's3' }}"
langflow_shared_directory: "{{ __share_directory ~ '/files' if __storage == 'nfs' else '' }}"
langflow_user_id: "{{ __shared_files_owner_id if __storage == 'nfs' else 0 }}"
langflow_s3_endpoint: "{{ 'https://127.0.0.1:9010' if __storage == 'minio' else external_s3_endpoint | default('') }}"
langflow_s3_region: "{{ external_s3_region | default('us-east-1') }}"
langflow_s3_bucket: "{{ 'langflow' if __storage == 'minio' else external_s3_bucket | default('') }}"
langflow_s3_access_key: "{{ secret_object_store_access_key }}"
langflow_s3_secret_key: "{{ secret_object_store_secret_key }}"

langflow_bundle_directory: "{{ __artefacts }}"
langflow_lock_directory: "{{ inventory_dir }}"
# The inventory for `langflow-ha bundle`, if the site has packages or locks of its own.
__packages_inventory: >-
  {{ __inventory_source
     if groups['langflow'] | default([])
        and (hostvars[groups['langflow'] | first].langflow_extra_requirements | default([]) | as_list
             or query('ansible.builtin.fileglob',
                      hostvars[groups['langflow'] | first].inventory_dir ~ '/requirements-*-stock.txt'))
     else '' }}

# --- background runs ---
background_runs_node_name: "{{ __name }}"
background_runs_members: "{{ __members.cluster }}"
background_runs_langflows: "{{ __members.langflow }}"
background_runs_database_user: "{{ __database_login }}"
background_runs_database_password: "{{ secret_langflow_database_password }}"
background_runs_lease_seconds: "{{ langflow_background_lease_ttl | default(14) }}"
background_runs_listen_addresses: "{{ __metrics_addresses }}"
background_runs_tenants: "{{ __tenants_here }}"
