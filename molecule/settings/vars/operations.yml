---
operations:
  - name: "`site.yml`: new settings of HAProxy, PostgreSQL and LangFlow"
    first: [[cp, "{{ scenario_directory }}/files/settings.yml", "{{ inventory }}/group_vars/all/"]]
    run: [site.yml]
  - name: "`rotate_secrets.yml`: `database valkey store superuser`"
    first: [[langflow-ha, secrets, rotate, database, valkey, store, superuser, "--inventory={{ inventory }}"]]
    run: [rotate_secrets.yml]
