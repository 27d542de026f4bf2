---
# Release 0.4.0. The clone needs its history.
- name: Deploy the lab with an earlier kit
  hosts: localhost
  connection: local
  gather_facts: false
  vars_files: [../../shared/vars/operator.yml, ../vars/steps.yml]
  environment: "{{ kit_environment }}"
  vars:
    commit: "95301390"
    old_kit: "{{ project }}/.cache/kit-{{ commit }}"
  tasks:
    - name: Create the directory of the earlier kit
      ansible.builtin.file:
        path: "{{ item }}"
        state: directory
        mode: "0755"
      loop: ["{{ old_kit }}", "{{ project }}/.artefacts"]

    - name: Export the earlier kit  # noqa: command-instead-of-module
      ansible.builtin.shell:
        cmd: set -o pipefail; git archive {{ commit }} | tar --extract --directory {{ old_kit | quote }}
        chdir: "{{ project }}"
        executable: /bin/bash
      changed_when: true

    - name: Share the artefacts between both kits
      ansible.builtin.file:
        src: "{{ project }}/.artefacts"
        dest: "{{ old_kit }}/.artefacts"
        state: link

    - name: Build and deploy with the earlier kit
      ansible.builtin.command:
        argv: "{{ item }}"
        chdir: "{{ old_kit }}"
      loop:
        - [langflow-ha, bundle, build]
        # The current lab may set variables that the earlier kit does not know.
        - [ansible-playbook, "--inventory={{ inventory }}", playbooks/site.yml, '--extra-vars={"preflight_skip": ["unknown"]}']
      environment:
        PYTHONPATH: "{{ old_kit }}/scripts"
        ANSIBLE_CONFIG: "{{ old_kit }}/ansible.cfg"
        ANSIBLE_ROLES_PATH: "{{ old_kit }}/roles"
        ANSIBLE_ACTION_PLUGINS: "{{ old_kit }}/plugins/action"
        ANSIBLE_FILTER_PLUGINS: "{{ old_kit }}/plugins/filter"
        ANSIBLE_LOOKUP_PLUGINS: "{{ old_kit }}/plugins/lookup"
        # This only saves time. It does not change what is deployed.
        ANSIBLE_STRATEGY: accelerated
        ANSIBLE_STRATEGY_PLUGINS: "{{ project }}/plugins/strategy"
      changed_when: true
