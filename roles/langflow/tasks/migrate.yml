---
# The first node to start would also migrate, but a separate step keeps migration errors apart from start failures. The `migration`
# command is meant as a test, but first migrates exactly as a start does (langflow/__main__.py, `_migration`).
- name: Migrate the database with the target LangFlow release
  ansible.builtin.command:
    argv: >-
      {{ [__langflow_lib ~ '/langflow-admin'] + (['--tenant', langflow_instance] if langflow_instance else [])
         + ['--release', __langflow_release_dir, 'migration'] }}
  changed_when: true
