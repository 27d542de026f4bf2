---
- name: Look up the langflow user
  ansible.builtin.getent:
    database: passwd
    key: langflow
    fail_key: false

- name: Validate the LangFlow run limits
  ansible.builtin.assert:
    that: lookup('ansible.builtin.vars', item) | string is match('[1-9][0-9]*$')
    fail_msg: "{{ item }} is {{ lookup('ansible.builtin.vars', item) }}: set it to an integer of 1 or more."
    quiet: true
  loop:
    - langflow_background_concurrency
    - langflow_background_backlog
    - langflow_webhook_concurrency
    - langflow_webhook_backlog
    - langflow_webhook_max_megabytes
    - langflow_component_cpu_seconds
    - langflow_run_cpu_seconds
    - langflow_run_memory_megabytes
    - langflow_isolated_workers

# Rules between variables, which argument_specs cannot express.
- name: Validate the LangFlow settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ langflow_python_tag | length > 0 }}"
      message: >-
        The kit has no LangFlow lock file for this node's operating system ({{ langflow_system }}): use one that docs/limits.md lists.
    - that: "{{ ansible_facts['architecture'] == 'x86_64' }}"
      message: "The lock files are for x86_64; this node is {{ ansible_facts['architecture'] }}."
    - that: "{{ __langflow_stock_lock is file }}"
      message: >-
        langflow_version is {{ langflow_version }}, but there is no lock file of that version for
        {{ langflow_python_tag }}: choose a version that has one, or create it with
        `langflow-ha bundle lock --version {{ langflow_version }} -i {{ langflow_lock_directory or 'INVENTORY' }}`.
    - that: "{{ langflow_job_queue == 'asyncio' or langflow_valkey_password | length > 0 }}"
      message: "langflow_valkey_password is empty, but langflow_job_queue is redis: set it, or use langflow_job_queue: asyncio."
    - that: "{{ langflow_job_queue == 'redis' or langflow_workers | int == 1 }}"
      message: >-
        langflow_workers is {{ langflow_workers }}, but langflow_job_queue is asyncio: more than one worker needs langflow_job_queue: redis.
    - that: "{{ langflow_storage != 's3' or (langflow_s3_access_key | length > 0 and langflow_s3_secret_key | length > 0) }}"
      message: "langflow_s3_access_key or langflow_s3_secret_key is empty, but langflow_storage is s3: set both."
    - that: "{{ langflow_storage != 'nfs' or langflow_shared_directory is match('/') }}"
      message: >-
        langflow_shared_directory is "{{ langflow_shared_directory }}", but langflow_storage is nfs: set the absolute path of the mount.
    - that: "{{ langflow_storage != 'nfs' or langflow_user_id | int > 0 }}"
      message: >-
        langflow_user_id is {{ langflow_user_id }}, but langflow_storage is nfs, which identifies users by UID: set it to the UID that owns the
        share.
    - that: "{{ langflow_user_id | int == 0 or ansible_facts['getent_passwd']['langflow'] is none
        or ansible_facts['getent_passwd']['langflow'][1] | int == langflow_user_id | int }}"
      message: >-
        langflow_user_id is {{ langflow_user_id }}, but the user langflow has UID
        {{ (ansible_facts['getent_passwd']['langflow'] or ['', '?'])[1] }} on this node and owns files: use that UID everywhere, or drain the
        node, stop langflow.service and run groupmod, usermod and chown by hand.
    # LangFlow generates keys without padding, also accepts + and /, and uses the literal text for more than Fernet.
    - that: "{{ langflow_secret_key is match('^[A-Za-z0-9_+/-]{43}=?$') }}"
      message: >-
        langflow_secret_key is not a Fernet key (43 characters of base64 and a "="): generate one with `langflow-ha secrets init`.
    - that: "{{ langflow_superuser_password | length >= 12 and langflow_superuser_password != 'langflow' }}"
      message: "langflow_superuser_password is shorter than 12 characters: generate one with `langflow-ha secrets init`."
    - that: "{{ langflow_public_url is match('https://[^/]+$') }}"
      message: 'langflow_public_url is "{{ langflow_public_url }}": write it as https://name, without a path or a trailing slash.'
    - that: "{{ langflow_background_heartbeat_interval | float * 2 < langflow_background_lease_ttl | float }}"
      message: >-
        langflow_background_heartbeat_interval is {{ langflow_background_heartbeat_interval }} s: it must be less than half of
        langflow_background_lease_ttl ({{ langflow_background_lease_ttl }} s).
    - that: "{{ ([langflow_pool] + langflow_takes_over_pools | as_list) | join is match('[a-z0-9_-]*$') }}"
      message: >-
        langflow_pool is "{{ langflow_pool }}" and langflow_takes_over_pools is {{ langflow_takes_over_pools }}: use
        only lower-case letters, digits, - and _ in pool names.
    - that: "{{ langflow_max_flow_versions | int >= 0 }}"
      message: "langflow_max_flow_versions is {{ langflow_max_flow_versions }}: set it to the number of versions to keep, or to 0 for all."
    - that: "{{ langflow_extra_environment.keys() | reject('match', '^[A-Z_][A-Z0-9_]*$') | list | length == 0 }}"
      message: "langflow_extra_environment has an invalid variable name: check {{ langflow_extra_environment.keys() | join(', ') }}."
    # systemd would ignore an invalid entry and start the service anyway.
    - that: "{{ langflow_denied_addresses | as_list | reject('match', '^[0-9a-fA-F.:]+(/[0-9]+)?$') | list | length == 0 }}"
      message: >-
        langflow_denied_addresses has an invalid address: check {{ langflow_denied_addresses | as_list | join(', ') }}. Write them like 192.0.2.1,
        2001:db8::1 or 192.0.2.0/24.
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
  no_log: "{{ langflow_no_log }}"
