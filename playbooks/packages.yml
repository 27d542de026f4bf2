---
# Copies the package archive to the nodes and makes it apt's only source (packages_from_archive), or restores the nodes' own sources.
# Installs nothing. Afterwards, `site.yml --check` can show what would be installed.
- name: Check the inventory
  ansible.builtin.import_playbook: preflight_inventory.yml

- name: Configure the apt sources
  hosts: cluster
  become: true
  any_errors_fatal: true
  gather_subset: [min]
  tasks:
    - name: Set the package sources
      ansible.builtin.import_role:
        name: base
        tasks_from: sources
