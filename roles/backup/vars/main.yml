---
__backup_command: /usr/local/bin/langflow-ha-backup
__backup_standby_marker: /var/lib/langflow-ha-site/standby
__backup_jobs: "{{ __backup_scheduled_jobs + ([__backup_resume_job] if backup_paired else []) }}"
__backup_resume_job: {name: resume, service: langflow-ha-backup@resume.service, calendar: minutely, delay: 0}
__backup_scheduled_jobs:
  - {name: full, service: langflow-ha-backup-run@full.service, calendar: "{{ backup_full_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
  - {name: diff, service: langflow-ha-backup-run@diff.service, calendar: "{{ backup_diff_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
  - {name: files, service: langflow-ha-backup-run@files.service, calendar: "{{ backup_files_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
  - {name: uploads, service: langflow-ha-backup-run@uploads.service, calendar: "{{ backup_uploads_calendar }}", delay: 0}
  - {name: flows, service: langflow-ha-backup-run@flows.service, calendar: "{{ backup_flows_calendar }}", delay: 0}
  - {name: config, service: langflow-ha-backup-run@config.service, calendar: "{{ backup_config_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
  # Nodes that share a hypervisor's CPUs would otherwise all slow down at once.
  - {name: check, service: langflow-ha-backup@check.service, calendar: "{{ backup_check_calendar }}", delay: 3}
  - {name: verify, service: langflow-ha-backup@verify.service, calendar: "{{ backup_verify_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
  - {name: prove, service: langflow-ha-backup@rehearse.service, calendar: "{{ backup_prove_calendar }}", delay: "{{ backup_random_delay_minutes }}"}
__backup_timer_names: >-
  {{ __backup_jobs | map(attribute='name') | map('regex_replace', '^', 'langflow-ha-backup-') | map('regex_replace', '$', '.timer') }}
__backup_configuration: "{{ backup_configuration_directory | backup_configuration }}"
# One template unit takes backups, and the other checks them. The instance name selects the job.
__backup_services:
  - {name: langflow-ha-backup-run@.service, command: run %i}
  - {name: langflow-ha-backup@.service, command: "%i"}
__backup_kind_of_job:
  full: database
  diff: database
  files: files
  uploads: files
  flows: flows
  config: config
  check: database
  verify: database
  prove: database
  resume: database
# The uploads need a snapshot of files to start from. An inventory that sets its own limits gets them too.
__backup_ages: >-
  {{ backup_maximum_age_hours | combine({'uploads': backup_maximum_age_hours.uploads | default(0.5)}) if 'files' in backup_maximum_age_hours
     else backup_maximum_age_hours | dict2items | rejectattr('key', 'eq', 'uploads') | items2dict }}
__backup_wanted_jobs: >-
  {%- set jobs = [] -%}
  {%- for job in __backup_jobs if __backup_kind_of_job[job.name] in backup_maximum_age_hours
      and job.name not in __backup_method.omitted_jobs -%}
  {{- jobs.append(job) -}}
  {%- endfor -%}
  {{- jobs -}}
__backup_store_defaults: {region: us-east-1, ca_file: ""}
__backup_store_keys: [endpoint, region, bucket, access_key, secret_key, ca_file]
# For each configured bucket, the required keys that are present.
__backup_stores: >-
  {%- set found = [] -%}
  {%- for store in [backup_target_s3, backup_files_s3] if store -%}
  {{- found.append(store.keys() | intersect(['endpoint', 'bucket', 'access_key', 'secret_key'])) -}}
  {%- endfor -%}
  {{- found -}}
# The settings that go into files without quoting, by the form that each must have.
__backup_texts:
  passphrase:
    backup_passphrase: "{{ backup_passphrase }}"
  line:
    backup_target_s3.access_key: "{{ backup_target_s3.access_key | default('') }}"
    backup_target_s3.secret_key: "{{ backup_target_s3.secret_key | default('') }}"
    backup_target_s3.ca_file: "{{ backup_target_s3.ca_file | default('') }}"
  name:
    backup_target_s3.bucket: "{{ backup_target_s3.bucket | default('') }}"
    backup_target_s3.region: "{{ backup_target_s3.region | default('') }}"
    backup_files_s3.bucket: "{{ backup_files_s3.bucket | default('') }}"
  url:
    backup_target_s3.endpoint: "{{ backup_target_s3.endpoint | default('') }}"
  directory:
    backup_target_directory: "{{ backup_target_directory }}"
    backup_work_directory: "{{ backup_work_directory }}"
    backup_textfile_directory: "{{ backup_textfile_directory }}"
  shell path:
    backup_database_directory: "{{ backup_database_directory }}"
# What differs between pgBackRest on Patroni's nodes and dumps of an external database. Each has a task file too.
__backup_method: "{{ __backup_methods[backup_database_method] }}"
__backup_methods:
  patroni:
    packages: [pgbackrest, restic, rclone]
    directory: /etc/pgbackrest
    database: "{{ backup_database_name }}"
    sections: {}
    ages: "{{ __backup_ages }}"
    omitted_jobs: []
    has_leader: true
    after: patroni
    unit_lines: ReadWritePaths={{ backup_work_directory }} /var/lib/postgresql /run/postgresql
  external:
    packages: [restic, rclone]
    directory: "{{ backup_work_directory }}"
    database: "{{ backup_external_database.name }}"
    sections:
      external: >-
        {{ {'service_file': backup_external_database.service_file,
            'vector_database': backup_external_database.vector_name,
            'keep_days': backup_retention_database_days | int}
           | combine({} if backup_dumps_enabled else {'dumps': false}) }}
    # Status and alerts expect only the kinds that have an age limit.
    ages: >-
      {{ __backup_ages | dict2items
         | rejectattr('key', 'in', [] if backup_dumps_enabled else ['database']) | items2dict }}
    omitted_jobs: "{{ ['prove'] + ([] if backup_dumps_enabled else ['full', 'diff']) }}"
    has_leader: false
    after: backend-proxy
    unit_lines: |
      ReadWritePaths={{ backup_work_directory }}
      # The timers of all nodes fire together, and one node does the job.
      Environment=LANGFLOW_HA_SCHEDULED=1
