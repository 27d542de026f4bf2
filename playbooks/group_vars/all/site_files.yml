---
# File replication between two sites.
site_files_enabled: "{{ __paired }}"
site_files_own: >-
  {{ {'endpoints': __members.minio | map(attribute='address') | map('url_host')
                   | map('regex_replace', '^(.+)$', 'https://\1:9000') | list
                   if __storage != 's3' else [external_s3_endpoint],
      'bucket': langflow_s3_bucket, 'region': langflow_s3_region} }}
# With a share, the other site's database nodes serve the files.
__peer_file_servers: >-
  {{ __peer.members['postgresql' if __storage == 'nfs' else 'minio'] | default([]) | map(attribute='address')
     | map('url_host')
     | map('regex_replace', '^(.+)$', 'https://\1:' ~ (7958 if __storage == 'nfs' else 9000)) | list }}
site_files_peer: >-
  {{ {'endpoints': [__peer.s3.endpoint], 'bucket': __peer.s3.bucket, 'region': __peer.s3.region} if __paired and __storage == 's3'
     else site_files_own | combine({'endpoints': __peer_file_servers if __paired else [], 'bucket': 'langflow' if __storage == 'minio' else ''}) }}
site_files_access_key: "{{ langflow_s3_access_key if __storage != 'nfs' else '' }}"
site_files_secret_key: "{{ langflow_s3_secret_key if __storage != 'nfs' else '' }}"
site_files_tenants: >-
  {%- set found = [] -%}
  {%- for entry in __tenants if __paired -%}
  {{- found.append({'name': entry.name, 'bucket': entry.bucket, 'peer_bucket': __peer.tenant_buckets[entry.name]}) -}}
  {%- endfor -%}
  {{- found -}}
site_files_tenant_keys: >-
  {%- set found = [] -%}
  {%- for entry in __tenants if __paired -%}
  {{- found.append({'name': entry.name,
                    'access_key': lookup('ansible.builtin.vars', entry.secrets.access_key),
                    'secret_key': lookup('ansible.builtin.vars', entry.secrets.secret_key)}) -}}
  {%- endfor -%}
  {{- found -}}
site_files_private_ca: "{{ __storage != 's3' }}"
site_files_directory: "{{ langflow_shared_directory }}"
site_files_owner_id: "{{ __shared_files_owner_id }}"
site_files_address: "{{ __address }}"
