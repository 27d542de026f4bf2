---
- name: Turn a runner into a worker
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Move n3 to the worker pool in the inventory
      ansible.builtin.copy:
        src: vars/groups_with_worker.yml
        dest: "{{ inventory }}/pools.yml"
        mode: "0644"

    - name: Deploy the new pools
      ansible.builtin.command:
        argv: "{{ playbook + [project ~ '/playbooks/site.yml'] }}"
      changed_when: true
