---
# Parameters: __adopt_environment (selects the database that lists the files), __adopt_dry_run.
- name: Copy the files to the cluster's storage, or do a dry run
  ansible.builtin.command:
    argv: >-
      {{ [__adopt_admin] + __adopt_environment + __adopt_relocate + (['--dry-run'] if __adopt_dry_run else []) }}
  register: __adopt_relocated
  failed_when: __adopt_relocated.rc not in __adopt_reported
  changed_when: not __adopt_dry_run

- name: Fail if any file cannot be copied
  ansible.builtin.assert:
    that:
      - __adopt_found | length == 0
      - __adopt_relocated.rc == 0 or adopt_accept | length > 0
    fail_msg: >-
      LangFlow's relocate-files: {{ __adopt_found | join('. ') }}. {{ __adopt_relocated.stderr_lines[-3:] | join(' ') }}
      {{ 'An earlier adoption copied these files to the cluster, and they have changed since. Delete them from the cluster, ' ~ __adopt_delete
         ~ ' ' ~ (__adopt_conflicts | join(' ')) if __adopt_conflicts else '' }}
    quiet: true
  vars:
    __adopt_found: "{{ __adopt_relocated.stdout | adopt_findings(adopt_accept) }}"
    __adopt_conflicts: >-
      {{ __adopt_relocated.stdout | adopt_conflicts
         | map('regex_replace', '^', '' if adopt_shared_directory else 'ha/' ~ adopt_bucket ~ '/') | map('quote') | list }}
    # Root is squashed to nobody on an NFS share.
    __adopt_delete: >-
      {{ 'on a LangFlow node: runuser -u langflow -- rm' if adopt_shared_directory
         else 'with MinIO on one of its nodes: minio-client --config-dir /etc/minio/client rm' }}
