---
# Under load: expects an outage, no lost acknowledged write, and an automatic rollback to the older release.
- name: Test an upgrade to a release that cannot start
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../../shared/vars/operator.yml]
  tasks:
    - name: Set the LangFlow version in the inventory
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.13.0\n"
        dest: "{{ version_file }}"
        mode: "0644"

    # LangFlow cannot create this directory and exits at startup, after the database has been migrated.
    - name: Upgrade LangFlow and expect an automatic rollback
      ansible.builtin.include_tasks: "{{ project }}/molecule/shared/tasks/under_load.yml"
      vars:
        work:
          name: "`upgrade.yml` to a release that cannot start, with automatic rollback"
          options: [--outage, "900"]
          fails_with: The database was restored to the restore point
          run: [upgrade.yml, '--extra-vars={"langflow_extra_environment": {"LANGFLOW_CONFIG_DIR": "/proc/nowhere"}}']

    - name: Reset the inventory to the running LangFlow version
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.12.8\n"
        dest: "{{ version_file }}"
        mode: "0644"
