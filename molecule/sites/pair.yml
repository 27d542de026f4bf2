---
- name: Prepare the running site for a standby site
  hosts: localhost
  gather_facts: false
  environment: "{{ plain }}"
  vars_files: [../shared/vars/operator.yml]
  tasks:
    - name: Remove the previous client impact table
      ansible.builtin.file:
        path: "{{ noticed }}"
        state: absent

    - name: Pair the first site without a failed request
      ansible.builtin.include_tasks: ../shared/tasks/under_load.yml
      vars:
        work:
          name: Pair a running site
          first: [[rm, --force, "{{ inventory }}/group_vars/all/unpaired.yml"]]
          run: [site.yml]
