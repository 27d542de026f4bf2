---
- name: Prepare the air-gapped lab
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Build the archive and block outbound network access
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/offline.py", prepare]
      changed_when: true
