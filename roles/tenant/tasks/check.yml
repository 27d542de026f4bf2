---
- name: Find the node's tenants
  ansible.builtin.find:
    paths: /etc/langflow
    patterns: "*.env"
    excludes: langflow.env
    recurse: true
    depth: 2
  register: __tenant_found

- name: Refuse a running tenant that is missing from the inventory
  ansible.builtin.assert:
    that: __tenant_installed is subset(tenant_known)
    fail_msg: >-
      {{ __tenant_installed | difference(tenant_known) | join(', ') }} runs on this node but is not in `tenants`. Put it back, or remove it with
      playbooks/remove_tenant.yml -e tenant=NAME
    quiet: true
