---
- name: Write the site's environment file
  ansible.builtin.template:
    src: site.env.j2
    dest: "{{ __adopt_work }}/site.env"
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ adopt_no_log }}"
  changed_when: false
  check_mode: false

# LangFlow reads the target's key from a file without a trailing newline.
- name: Write the cluster's secret key file
  ansible.builtin.copy:
    content: "{{ adopt_secret_key }}"
    dest: "{{ __adopt_key }}"
    owner: langflow
    group: langflow
    mode: "0600"
  no_log: "{{ adopt_no_log }}"
  changed_when: false
  check_mode: false

- name: Compare the old instance's copy with the cluster
  ansible.builtin.include_tasks: compare.yml

- name: Generate the environment for the copy and the new database
  ansible.builtin.command:
    argv: >-
      {{ [__adopt_admin] + __adopt_at_site
         + ['script', '/usr/local/bin/langflow-ha-node', 'adopt', 'settings'] + __adopt_copy_options
         + ['--secret-key', __adopt_key, '--database', adopt_database] }}
  register: __adopt_settings
  no_log: "{{ adopt_no_log }}"
  changed_when: false
  check_mode: false

# systemd reads these files as root and follows symlinks, so only root may write them.
- name: Write the source and target environment files
  ansible.builtin.copy:
    content: "{{ item.value }}"
    dest: "{{ __adopt_work }}/{{ item.key }}"
    owner: root
    group: root
    mode: "0600"
  loop: "{{ __adopt_settings.stdout_lines | last | from_json | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  no_log: "{{ adopt_no_log }}"
  changed_when: false
  check_mode: false

- name: Run LangFlow's migration preflight
  ansible.builtin.command:
    argv: "{{ [__adopt_admin] + __adopt_at_source + ['migration-preflight', '--json', '--target-version', adopt_version] }}"
  register: __adopt_preflight
  failed_when: __adopt_preflight.rc not in __adopt_reported
  changed_when: false
  check_mode: false

- name: Fail if the migration preflight found problems
  ansible.builtin.assert:
    that:
      - __adopt_found | length == 0
      - __adopt_preflight.rc == 0 or adopt_accept | length > 0
    fail_msg: >-
      LangFlow's migration-preflight: {{ __adopt_found | join('. ') }}.
      {{ 'Import the old key with `langflow-ha secrets set langflow-secret-key --from-file FILE`. Take it from secret_key in the old
          configuration directory or from its LANGFLOW_SECRET_KEY.' if __adopt_found is search('target key|credentials') }}
      {{ __adopt_preflight.stderr_lines[-3:] | join(' ') }}
    quiet: true
  vars:
    __adopt_found: "{{ __adopt_preflight.stdout | adopt_findings(adopt_accept) }}"

- name: Show the adoption warnings
  ansible.builtin.debug:
    msg: "{{ __adopt_judgement.warnings + (__adopt_preflight.stdout | adopt_warnings) }}"
