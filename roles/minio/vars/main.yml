---
__minio_binary_path: /usr/local/bin/minio
__minio_config_dir: /etc/minio
__minio_scrub_command: /usr/local/sbin/langflow-ha-store-scrub
__minio_state_dir: /var/lib/langflow-ha-store
# With fewer members, nothing can be written while one is away.
__minio_heals: "{{ minio_members | length > 2 }}"
__minio_watched: >-
  {{ [minio_tls_dir ~ '/ca.crt']
     + ([minio_address] + minio_members | map(attribute='address') | list) | unique | product([__minio_glue]) | map('join') | list }}
__minio_heal_command: [/usr/local/bin/langflow-ha-node, store-heal, "--stall-seconds={{ minio_heal_wait_seconds }}"]
__minio_root_user: "{{ minio_root_access_key or minio_root_user }}"
# Drive by drive across the members (not member by member), so that a set of drives spans all members.
# Listed one by one: MinIO's {1...3} notation would need addresses in sequence.
__minio_volumes: >-
  {{ minio_drives if minio_members | length == 1 else
     minio_drives | product(minio_members | map(attribute='address')) | map('reverse') | map('join', __minio_glue) | map('regex_replace', '^', 'https://') }}
__minio_glue: ":{{ minio_port }}"
# A starting member waits until half of the others have the same binary and environment (MinIO's verifyServerSystemConfig), and the same
# root user, which members use to authenticate each other. In a rolling restart, the first member would wait forever.
__minio_all_change: >-
  {{ 'content' in __minio_used and
     ((__minio_binaries | length > 1 and __minio_binaries is not subset(minio_compatible_binaries)) or
      __minio_used.content | b64decode | regex_findall('MINIO_[^\x00]+') | symmetric_difference(__minio_environment) | length > 0) }}
__minio_binaries: "{{ [__minio_used_binary.stdout.split() | first, minio_binary_sha256] | unique }}"
# NAME="value" becomes "NAME=value", which YAML unquotes as systemd does.
__minio_environment: >-
  {{ lookup('ansible.builtin.template', 'minio.env.j2') | regex_findall('(?m)^MINIO_.+')
     | map('regex_replace', '^([A-Z_]+=)"', '"\1') | map('from_yaml') | list }}
# What the units, minio.env and the client's command line can hold.
__minio_forms:
  - name: minio_drives, minio_tls_dir
    given: "{{ minio_drives + [minio_tls_dir] }}"
    pattern: '/[\w./@+:,=~-]+\Z'
    rule: an absolute path of letters, digits and ./@+:,=~_-
  - name: minio_bucket, minio_further_buckets (name)
    given: "{{ __minio_buckets | map(attribute='name') | list }}"
    pattern: '[a-z0-9][a-z0-9.-]{2,62}\Z'
    rule: 3 to 63 lower-case letters, digits, dots and hyphens
  - name: minio_access_key, minio_further_buckets (access_key)
    given: "{{ __minio_buckets | map(attribute='access_key') | list }}"
    pattern: '\w[\w./@+:-]{2,}\Z'
    rule: at least 3 letters, digits and ./@+:_-, beginning with a letter or digit
  - name: minio_root_access_key, minio_root_user, minio_root_password, minio_secret_key, minio_further_buckets (secret_key)
    given: "{{ [__minio_root_user, minio_root_password] + __minio_buckets | map(attribute='secret_key') | list }}"
    pattern: '(?! )[^\x00-\x1f\x7f-\x9f\u2028\u2029]+(?<! )\Z'
    rule: one line without control characters or surrounding spaces
  - name: minio_region, minio_memory_max, minio_tls_group, minio_scrub_calendar
    given: "{{ [minio_region, minio_memory_max, minio_tls_group, minio_scrub_calendar] }}"
    pattern: '[\w *.,:/~%+-]*\Z'
    rule: letters, digits, spaces and *.,:/~%+_-
__minio_malformed: >-
  {%- set found = [] -%}
  {%- for form in __minio_forms if form.given | map('string') | reject('match', form.pattern) | list -%}
  {{- found.append(form.name ~ ': use ' ~ form.rule) -}}
  {%- endfor -%}
  {{- found -}}
__minio_health: "https://{{ minio_address }}:{{ minio_port }}/minio/health"
# Debian renames "mc".
__minio_client: "/usr/bin/minio-client --config-dir {{ __minio_config_dir }}/client --json --no-color"
# Parsed from the output of `admin info`.
__minio_reported_servers: "{{ (__minio_info.stdout | default('{}', true) | from_json).info.servers | default([]) }}"
# Uptimes in seconds. MinIO omits the value during the first second.
__minio_uptimes: "{{ __minio_reported_servers | rejectattr('state', 'eq', 'offline') | map(attribute='uptime', default=0) | list }}"
__minio_reported_drives: >-
  {{ __minio_reported_servers | map(attribute='drives', default=[]) | flatten }}
__minio_unfilled: >-
  {{ (['(no answer)'] if __minio_reported_drives | length < minio_members | length * minio_drives | length else [])
     + (__minio_reported_drives | rejectattr('state', 'eq', 'ok') | map(attribute='endpoint') | list)
     + (__minio_reported_drives | selectattr('healing', 'defined') | selectattr('healing') | map(attribute='endpoint') | list) }}
__minio_policy:
  Version: "2012-10-17"
  Statement:
    - Effect: Allow
      Action:
        - s3:GetBucketLocation
        - s3:ListBucket
        - s3:ListBucketMultipartUploads
        - s3:ListenBucketNotification
      Resource: ["arn:aws:s3:::{{ __minio_bucket.name }}"]
    - Effect: Allow
      Action:
        - s3:AbortMultipartUpload
        - s3:DeleteObject
        - s3:GetObject
        - s3:ListMultipartUploadParts
        - s3:PutObject
      Resource: ["arn:aws:s3:::{{ __minio_bucket.name }}/*"]
    # Unless they are denied, MinIO lets the actions above delete and overwrite a named version.
    - Effect: Deny
      Action: ["s3:DeleteObjectVersion"]
      Resource: ["arn:aws:s3:::{{ __minio_bucket.name }}/*"]
    - Effect: Deny
      Action: ["s3:PutObject"]
      Resource: ["arn:aws:s3:::{{ __minio_bucket.name }}/*"]
      Condition: {StringLike: {"s3:versionid": ["?*"]}}
    # An archive that a supplied binary unpacks can name versions too. Its upload needs the right to write a directory.
    - Effect: Deny
      Action: ["s3:PutObject"]
      Resource: ["arn:aws:s3:::{{ __minio_bucket.name }}*/"]
__minio_policy_name: "bucket-{{ __minio_bucket.name }}"
# In the form that MinIO returns. The delete marker is removed together with an object's last version.
__minio_lifecycle: >-
  {{ [{'ID': 'noncurrent', 'Status': 'Enabled',
       'Expiration': {'ExpiredObjectDeleteMarker': true},
       'NoncurrentVersionExpiration': {'NoncurrentDays': minio_noncurrent_days | int}}]
     if __minio_bucket.versioned and minio_noncurrent_days | int > 0 else [] }}
# LangFlow's buckets are versioned; backups keep their own history.
__minio_buckets: >-
  {{ [{'name': minio_bucket, 'access_key': minio_access_key, 'secret_key': minio_secret_key, 'alias': 'app', 'versioned': true}]
     + __minio_further }}
__minio_further: >-
  {%- set found = [] -%}
  {%- for bucket in minio_further_buckets -%}
  {{- found.append(bucket | combine({'alias': bucket.name, 'versioned': bucket.versioned | default(false)})) -}}
  {%- endfor -%}
  {{- found -}}
