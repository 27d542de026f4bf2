---
# The first node to start would also migrate, but a separate step keeps migration errors apart from start failures. The `migration`
# command is meant as a test, but first migrates exactly as a start does (langflow/__main__.py, `_migration`).
- name: Migrate the database with the target LangFlow release
  ansible.builtin.command:
    argv: >-
      {{ [__langflow_lib ~ '/langflow-admin'] + (['--tenant', langflow_instance] if langflow_instance else [])
         + ['--release', __langflow_release_dir, 'migration'] }}
  changed_when: true
  # If the primary is lost, wait for the failover: a rollback would need a restore, which refuses a lost node.
  register: __langflow_migrated
  until: >-
    __langflow_migrated.rc | default(0) == 0
    or (__langflow_migrated.stdout | default('') ~ __langflow_migrated.stderr | default(''))
       is not search('connection (failed|timeout|to server)|consuming input failed|terminating connection')
  retries: 4
  delay: 15
