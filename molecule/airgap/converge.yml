---
- name: Deploy from the archive
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Deploy the site from the air-gapped controller
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/offline.py", deploy]
      changed_when: true
