---
- name: Start the old instance again
  hosts: adopt_source
  become: true
  gather_facts: false
  vars_files: [../../../playbooks/group_vars/cluster.yml]
  vars:
    scenario: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    had: "{{ lookup('ansible.builtin.file', project ~ '/.lab/molecule-' ~ scenario ~ '/old-instance.json') | from_json }}"
    node: "{{ groups['langflow'] | last }}"
  tasks:
    - name: Start the old LangFlow service
      ansible.builtin.command:
        argv: "{{ adopt_source_start }}"
      changed_when: true

    - name: Wait until the old instance answers
      ansible.builtin.import_tasks: answers.yml

    - name: Check that an old user can log in to the old instance but not to the cluster
      ansible.builtin.uri:
        url: "http://{{ item.at }}/api/v1/login"
        method: POST
        body_format: form-urlencoded
        body: {username: bob, password: "{{ had.users.bob }}"}
        status_code: "{{ item.answer }}"
      loop:
        - {host: old, at: "127.0.0.1:7900", answer: 200}
        - {host: "{{ node }}", at: "{{ hostvars[node].ansible_host }}:7860", answer: 401}
      delegate_to: "{{ item.host }}"
