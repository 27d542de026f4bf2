---
# Applies changed models, shared variables and alert receivers, and restarts nothing: docs/playbooks/settings.md
#   ansible-playbook -i inventories/mysite playbooks/settings.yml
- name: "Checks: check the inventory"
  ansible.builtin.import_playbook: preflight_inventory.yml

# A node that is down must not keep a leaked key in use on the others, so no error is fatal.
- name: "Application: replace the models and shared variables"
  hosts: langflow
  become: true
  gather_facts: false
  tasks:
    - name: Update LangFlow's models and shared variables
      ansible.builtin.include_role:
        name: langflow
        tasks_from: provide

    - name: Update the tenants' models and shared variables
      ansible.builtin.include_role:
        name: tenant
        tasks_from: provide

- name: "Monitoring: replace the alert routes and receivers"
  hosts: monitoring
  become: true
  gather_facts: false
  tasks:
    - name: Update Alertmanager's routes and receivers
      ansible.builtin.include_role:
        name: alertmanager
        tasks_from: routes
