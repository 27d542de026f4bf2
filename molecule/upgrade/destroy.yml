---
- name: Remove the scenario's files from the kit
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Remove the lock of the older release
      ansible.builtin.file:
        path: "{{ playbook_dir }}/../../roles/langflow/files/requirements-1.12.7-cp313.txt"
        state: absent

- name: Remove the lab machines
  ansible.builtin.import_playbook: ../shared/destroy.yml
