---
# Lists a local wheel, as in docs/packages.md. upgrade_kit.yml installs it, and tests/test_site_package.py imports it.
- name: Add a Python package to the lab's inventory
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  vars:
    wheel: wheels/acme_tools-1.0-py3-none-any.whl
    contents: "{{ lab_directory }}/acme_tools"
  tasks:
    - name: Create the directories of the wheel
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        mode: "0755"
      loop: ["{{ contents }}/acme_tools-1.0.dist-info", "{{ inventory }}/wheels"]

    - name: Write the files of the wheel
      ansible.builtin.copy:
        content: "{{ item.value }}"
        dest: "{{ contents }}/{{ item.key }}"
        mode: "0644"
      loop: "{{ files | dict2items }}"
      vars:
        files:
          acme_tools.py: "def shout(text):\n    return text.upper()\n"
          acme_tools-1.0.dist-info/METADATA: "Metadata-Version: 2.1\nName: acme-tools\nVersion: 1.0\n"
          acme_tools-1.0.dist-info/WHEEL: "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
          acme_tools-1.0.dist-info/RECORD: "acme_tools.py,,\n"

    # The wheel's hash is part of the bundle's name, so a later run can reuse the bundle.
    - name: Set a fixed time on the files of the wheel
      ansible.builtin.file:
        path: "{{ contents }}"
        recurse: true
        modification_time: "202401010000.00"

    - name: Pack the wheel
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", -m, zipfile, --create, "{{ inventory }}/{{ wheel }}", acme_tools.py, acme_tools-1.0.dist-info]
        chdir: "{{ contents }}"
        creates: "{{ inventory }}/{{ wheel }}"

    - name: Add the wheel to the inventory
      ansible.builtin.copy:
        content: "---\nlangflow_extra_requirements: [{{ wheel }}]\n"
        dest: "{{ inventory }}/group_vars/all/packages.yml"
        mode: "0644"

    - name: Remove the lock file of an earlier run
      ansible.builtin.command:
        argv: [find, "{{ inventory }}", -maxdepth, "1", -name, "requirements-*.txt", -delete]
      changed_when: true

    - name: Check that preflight asks for the lock file
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/preflight.yml'] }}"
      register: refused
      changed_when: false
      failed_when: refused.rc == 0 or refused.stdout is not search('bundle\s+lock')
