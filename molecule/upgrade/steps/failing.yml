---
# Under load: an outage, no acknowledged write lost, and the older release serves again by itself.
- name: Try a release that cannot start
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  tasks:
    - name: Name the version
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.13.0\n"
        dest: "{{ version_file }}"
        mode: "0644"

    # With a directory that it may not make, LangFlow ends at its start; the database is migrated by then.
    - name: Upgrade, and see it go back
      ansible.builtin.include_tasks: "{{ project }}/molecule/shared/tasks/under_load.yml"
      vars:
        work:
          name: "`upgrade.yml` to a release that cannot start, and back by itself"
          options: [--outage, "900"]
          fails_with: The database is the one of the restore point
          run: [upgrade.yml, '--extra-vars={"langflow_extra_environment": {"LANGFLOW_CONFIG_DIR": "/proc/nowhere"}}']

    - name: Name the version that runs
      ansible.builtin.copy:
        content: "---\nlangflow_version: 1.12.8\n"
        dest: "{{ version_file }}"
        mode: "0644"
