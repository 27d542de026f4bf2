---
__nfs_mount_lib: /usr/local/lib/langflow-ha
# Equivalent to systemd-escape --path for the characters that the role allows.
__nfs_mount_unit: "{{ nfs_mount_directory | regex_replace('^/|/$', '') | replace('-', '\\x2d') | replace('/', '-') }}.mount"
__nfs_mount_what: "{{ nfs_mount_server | url_host }}:{{ nfs_mount_export }}"
