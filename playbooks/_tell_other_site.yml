---
# Imported last by playbooks that leave work for the other site of a pair. Parameters: other_site_playbook and other_site_reason.
- name: Name the next step for the other site
  hosts: langflow:postgresql
  gather_facts: false
  tasks:
    - name: Show the command for the other site
      ansible.builtin.debug:
        msg: "{{ other_site_reason }} Run next: {{ __at_peer }}/{{ other_site_playbook }}"
      run_once: true # noqa: run-once[task]
      when: __paired and not ansible_check_mode
