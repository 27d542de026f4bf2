---
# Where the file replication learns of new files, and of those that should exist.
site_files_listen: "{{ __storage == 'minio' }}"
site_files_databases: >-
  {%- set found = [{'tenant': '', 'name': 'langflow', 'login': __database_login}] -%}
  {%- for entry in __tenants -%}
  {{- found.append({'tenant': entry.name, 'name': entry.database, 'login': entry.role}) -}}
  {%- endfor -%}
  {{- found -}}
