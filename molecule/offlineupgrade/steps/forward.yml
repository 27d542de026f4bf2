---
# 1.12.8 to 1.13.0 is an offline upgrade, because the migrations do not allow both versions to run together.
- name: Test the offline upgrade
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

    - name: Check that the preview chooses an offline upgrade
      ansible.builtin.command:
        argv: "{{ playbook + ['--check', '--diff', project ~ '/playbooks/upgrade.yml'] }}"
      register: look
      changed_when: false
      failed_when: look.rc != 0 or look.stdout is not search('Method:\s+offline')

    - name: Upgrade LangFlow under load
      ansible.builtin.include_tasks: "{{ project }}/molecule/shared/tasks/under_load.yml"
      vars:
        work:
          name: "`upgrade.yml` to 1.13.0, as an offline upgrade"
          options: [--outage, "900"]
          run: [upgrade.yml]

    - name: Run site.yml so that backups record the new version
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/site.yml'] }}"
      changed_when: true
