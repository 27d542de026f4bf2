---
# --- The old instance ---
adopt_source_host: ""
adopt_source_directory: ""
adopt_source_database: "{{ adopt_source_directory }}/langflow.db"
adopt_source_url: ""
adopt_source_dump_command: []
adopt_source_dump_file: ""
adopt_source_stop: []
adopt_source_start: []
adopt_source_work_directory: /var/tmp

# --- Permitted changes to the cluster ---
adopt_yes: ""
adopt_replace: false
adopt_accept: []
adopt_drop_orphans: false
adopt_prefix: files
adopt_shared_directory: ""
adopt_database_hosts: []
adopt_database_user: langflow
adopt_no_log: true
