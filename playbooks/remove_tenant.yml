---
# Takes a tenant out of service and keeps its databases, bucket and secrets: docs/tenants.md.
# Delete its entry from `tenants`, then: ansible-playbook -i INVENTORY playbooks/remove_tenant.yml -e tenant=NAME
- name: Check the tenant to remove
  hosts: cluster
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Require a tenant that is no longer in the inventory
      ansible.builtin.assert:
        that: tenant is defined and tenant not in tenants | default([]) | map(attribute='name')
        fail_msg: "tenant is {{ tenant | default('not set') }}: delete its entry from `tenants`, then pass -e tenant=NAME."
        quiet: true

    - name: Allow the removal of the tenant
      ansible.builtin.set_fact:
        __removed_tenants: ["{{ tenant }}"]
        # Preflight would take it for a misspelling of `tenants`.
        preflight_foreign_variables: "{{ preflight_foreign_variables | default([]) | as_list + ['tenant'] }}"

- name: Deploy the site without the tenant
  ansible.builtin.import_playbook: site.yml
