---
- name: Process the flows in a temporary directory
  block:
    - name: Create the temporary flows directory
      ansible.builtin.tempfile:
        state: directory
        prefix: langflow-ha-flows.
      register: __flows_tree
      check_mode: false
      changed_when: false

    - name: Check the commit and copy the flows to the node
      ansible.builtin.include_tasks: commit.yml
      when: flows_verb != 'pull'

    - name: Copy the work tree's flows to the node
      ansible.builtin.include_tasks: pull.yml
      when: flows_verb == 'pull'

    - name: Run the flows command
      ansible.builtin.include_tasks: command.yml

    - name: Write the pulled flows to the work tree
      ansible.builtin.include_tasks: take.yml
      when: flows_verb == 'pull' and not ansible_check_mode

    - name: Record the deployed flows commit
      ansible.builtin.include_tasks: record.yml
      when: flows_verb == 'push' and not ansible_check_mode

    - name: Export the flow drift metric
      ansible.builtin.include_tasks: figure.yml
      when: flows_watched and flows_verb in ['drift', 'push']

    - name: Fail if LangFlow's flows differ from the last push
      ansible.builtin.assert:
        that: __flows_result.different == 0
        fail_msg: >-
          {{ __flows_result.different }} flows in LangFlow differ from deployed/{{ flows_site }} ({{ __flows_commit.stdout[:12] }}). The differences
          are listed above. Push that commit again, or pull the changes from LangFlow, commit them and push.
        quiet: true
      when: flows_verb == 'drift'
  always:
    - name: Remove the temporary flows directory
      ansible.builtin.file:
        path: "{{ __flows_tree.path }}"
        state: absent
      when: __flows_tree.path is defined
      check_mode: false
      changed_when: false
