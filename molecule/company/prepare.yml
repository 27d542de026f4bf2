---
- name: Make the lab a company's site
  hosts: localhost
  gather_facts: false
  vars:
    inventory: "{{ playbook_dir }}/../../.lab/molecule-company/inventory"
  tasks:
    - name: Prepare the machines and rewrite the inventory
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/company.py"]
      environment:
        PYTHONPATH: "{{ playbook_dir }}/../shared/lib"
      changed_when: true

    - name: Expect preflight to refuse the node that has its own HAProxy
      ansible.builtin.command:
        argv: [ansible-playbook, -i, "{{ inventory }}", "{{ playbook_dir }}/../../playbooks/preflight.yml"]
      register: refused
      changed_when: false
      failed_when: refused.rc == 0 or 'haproxy of n1.corp.example.org' not in refused.stdout

    - name: Hand that HAProxy over to the kit
      ansible.builtin.copy:
        content: "take_over: haproxy\n"
        dest: "{{ inventory }}/group_vars/all/take_over.yml"
        mode: "0644"
