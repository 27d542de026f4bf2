---
- name: Remove the air gap
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Restore the lab's outbound network access
      ansible.builtin.command:
        argv: ["{{ ansible_playbook_python }}", "{{ playbook_dir }}/lib/offline.py", restore]
      changed_when: true

- name: Remove the lab machines
  ansible.builtin.import_playbook: ../shared/destroy.yml
