---
- name: Configure the lab as a company's site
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

    - name: Expect preflight to refuse the nodes that already run unmanaged daemons
      ansible.builtin.command:
        argv: [ansible-playbook, -i, "{{ inventory }}", "{{ playbook_dir }}/../../playbooks/preflight.yml"]
      register: refused
      changed_when: false
      failed_when: refused.rc == 0 or ['haproxy of n1.', 'keepalived of n2.', 'redis of n2.'] | reject('in', refused.stdout) | length > 0

    - name: Let the kit take over the unmanaged daemons
      ansible.builtin.copy:
        content: "take_over: [haproxy, keepalived, redis]\n"
        dest: "{{ inventory }}/group_vars/all/take_over.yml"
        mode: "0644"

    - name: Try a deployment on a network that filters the VIP
      vars:
        lab: "{{ lookup('ansible.builtin.file', inventory ~ '/../lab.json') | from_json }}"
        rules: [docker, exec, "{{ lab.nodes[0].container }}", ip, rule]
        spoof_guard: [from, 198.18.33.100, blackhole]
      block:
        - name: Drop the packets that one node sends from the VIP
          ansible.builtin.command:
            argv: "{{ rules + ['add'] + spoof_guard }}"
          changed_when: true

        - name: Expect site.yml to stop and to explain port security
          ansible.builtin.command:
            argv: [ansible-playbook, -i, "{{ inventory }}", "{{ playbook_dir }}/../../playbooks/site.yml"]
          register: refused
          changed_when: false
          failed_when: refused.rc == 0 or refused.stdout is not search('port\s+security')
      always:
        - name: Remove the rule that drops packets from the VIP
          ansible.builtin.command:
            argv: "{{ rules + ['delete'] + spoof_guard }}"
          changed_when: true
