---
- name: Configure the lab of two sites
  hosts: localhost
  gather_facts: false
  vars_files: [vars/operator.yml]
  tasks:
    - name: Set longer probe intervals for both sites
      ansible.builtin.copy:
        src: vars/two_sites.yml
        dest: "{{ item }}/group_vars/all/pace.yml"
        mode: "0644"
      loop: ["{{ inventory }}", "{{ inventory }}-south"]
