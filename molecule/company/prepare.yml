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

    - name: Expect preflight to refuse the nodes that have daemons of their own
      ansible.builtin.command:
        argv: [ansible-playbook, -i, "{{ inventory }}", "{{ playbook_dir }}/../../playbooks/preflight.yml"]
      register: refused
      changed_when: false
      failed_when: refused.rc == 0 or ['haproxy of n1.', 'keepalived of n2.', 'redis of n2.'] | reject('in', refused.stdout) | length > 0

    - name: Hand those daemons over to the kit
      ansible.builtin.copy:
        content: "take_over: [haproxy, keepalived, redis]\n"
        dest: "{{ inventory }}/group_vars/all/take_over.yml"
        mode: "0644"

    - name: Try a deployment on a network that does not deliver the VIP
      vars:
        lab: "{{ lookup('ansible.builtin.file', inventory ~ '/../lab.json') | from_json }}"
        neighbour: [docker, exec, "{{ lab.nodes[0].container }}", ip, neighbour]
        vip: 198.18.33.100
      block:
        - name: Send one node's packets for the VIP to an unused MAC address
          ansible.builtin.command:
            argv: "{{ neighbour + ['replace', vip, 'lladdr', '02:00:00:00:00:99', 'dev', 'eth0'] }}"
          changed_when: true

        - name: Expect site.yml to stop and to explain port security
          ansible.builtin.command:
            argv: [ansible-playbook, -i, "{{ inventory }}", "{{ playbook_dir }}/../../playbooks/site.yml"]
          register: refused
          changed_when: false
          failed_when: refused.rc == 0 or refused.stdout is not search('port\s+security')
      always:
        - name: Remove the wrong neighbour entry
          ansible.builtin.command:
            argv: "{{ neighbour + ['delete', vip, 'dev', 'eth0'] }}"
          changed_when: true
