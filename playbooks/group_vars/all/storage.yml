---
# --- the NFS share: from the group nfs_server, from an external server, or already mounted ---
__share_directory: "{{ external_shared_directory | default('') or '/srv/langflow' }}"
nfs_server_address: "{{ __address }}"
# Backups and the file replication use the share on the database nodes.
nfs_server_clients: "{{ (__members.langflow + __members.postgresql) | map(attribute='address') | unique | list }}"
nfs_server_directory: "{{ __nfs_exported_directory }}"
nfs_server_owner_id: "{{ __shared_files_owner_id }}"
# Database nodes need the share only for backups and for a second site.
__needs_share: "{{ __storage == 'nfs' and (__is.langflow or (__is.postgresql and (__backup_target != 'none' or __paired))) }}"
nfs_mount_enabled: "{{ __needs_share }}"
nfs_mount_managed: "{{ not external_shared_directory | default('') }}"
nfs_mount_server: >-
  {{ external_nfs_server | default('') or (__members.nfs_server | map(attribute='address') | first | default('')) }}
nfs_mount_export: >-
  {{ external_nfs_export | default('') if external_nfs_server | default('')
     else __nfs_exported_directory }}
nfs_mount_directory: "{{ __share_directory }}"
nfs_mount_owner_id: "{{ __shared_files_owner_id }}"
nfs_mount_before_units: [langflow.service]

# --- minio ---
minio_members: "{{ __members.minio }}"
__minio_pin: "{{ (lookup('ansible.builtin.file', __project ~ '/scripts/langflow_ha/controller/bundle/pins.json') | from_json).minio }}"
__minio_release: >-
  {{ __minio_pin.version | regex_replace('^.*-(....)(..)(..)(..)(..)(..)-.*$', 'DEVELOPMENT.\1-\2-\3T\4-\5-\6Z') }}.patch-{{ __minio_pin.patch }}
minio_binary: "{{ __artefacts }}/minio-{{ __minio_release }}-linux-amd64"
minio_binary_sha256: "{{ lookup('ansible.builtin.file', minio_binary ~ '.sha256').split()[0] }}"
minio_compatible_binaries: ["{{ __minio_pin.sha256 }}", "{{ __minio_pin.unpatched_sha256 }}"]
minio_address: "{{ __address }}"
minio_root_access_key: "{{ secret_minio_root_user | default('') }}"
minio_root_password: "{{ secret_minio_root_password }}"
minio_access_key: "{{ secret_object_store_access_key }}"
minio_secret_key: "{{ secret_object_store_secret_key }}"

minio_further_buckets: >-
  {{ ([{'name': 'langflow-backup', 'access_key': secret_backup_access_key, 'secret_key': secret_backup_secret_key}]
     if __backup_target == 'minio' else []) + __tenant_buckets }}
