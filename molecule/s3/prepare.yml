---
- name: Provide external object storage
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Start the external S3 server
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/store.py"]
      changed_when: true
