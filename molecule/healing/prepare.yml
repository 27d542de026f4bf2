---
- name: Prepare the overload test
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Add the spare node and a controller that receives alerts
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/controller.py"]
      changed_when: true
