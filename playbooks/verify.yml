---
# Verifies that the cluster answers through the virtual IP. Changes nothing, except that it sets up the kit's LangFlow account.
# Playbooks that install no release set __verify_providers to false: the full checks take longer, and a release of an earlier kit fails them.
- name: "Verify: choose the nodes for a user's steps"
  hosts: langflow
  tags: [langflow]
  gather_facts: false
  tasks:
    - name: Group the nodes that get the full checks
      ansible.builtin.group_by:
        key: verified_in_full
      changed_when: false
      when: __verify_providers | default(true)

- name: "Verify: the cluster answers, flows run, the virtual IP has exactly one owner"
  hosts: balancer
  tags: [always]
  become: true
  any_errors_fatal: true
  roles:
    - role: verify

- name: "Verify: LangFlow can import its model providers"
  hosts: langflow
  tags: [langflow]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the model providers of the node's release
      ansible.builtin.include_role:
        name: verify
        tasks_from: providers
      when: __verify_providers | default(true)

# Under the same condition, so that a broken tenant fails no maintenance or switchover.
- name: "Verify: every tenant answers"
  hosts: balancer[0]
  tags: [langflow]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check the tenants' health through the VIP
      ansible.builtin.include_role:
        name: verify
        tasks_from: tenants
      when: __verify_providers | default(true) and __tenants | default([]) | length > 0 and not ansible_check_mode
