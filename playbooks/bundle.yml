---
# Builds the archive that deploys this inventory's site without network access: docs/airgap.md. Connects to no node.
# --check only lists the contents.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: Check the inventory
  ansible.builtin.import_playbook: preflight_inventory.yml

- name: Build the archive for an air-gapped site
  hosts: localhost
  connection: local
  gather_facts: false
  roles:
    - role: bundle
