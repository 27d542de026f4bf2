---
# Flows as code: docs/flows.md. Without flows_verb, it shows how LangFlow's flows differ from the commit and changes nothing.
#   ansible-playbook -i inventories/mysite playbooks/flows.yml -e flows_repository=/srv/flows -e flows_verb=push
# It runs on the first LangFlow node. If that node is down, name another with -e flows_node=n2.
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "Flows: validate the target node"
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Refuse a node without LangFlow
      ansible.builtin.assert:
        that: flows_node is undefined or flows_node in groups['langflow']
        fail_msg: "flows_node={{ flows_node | default('') }} is not a LangFlow node: name one of {{ groups['langflow'] | join(', ') }}."
        quiet: true

- name: "Flows: validate, compare, push or pull the flows"
  # Without the comma, Ansible would split the name at a space.
  hosts: "{{ flows_node | default('langflow[0]') }},"
  become: true
  gather_facts: false
  pre_tasks:
    - name: Find out whether the site writes
      ansible.builtin.include_tasks: tasks/find_standby.yml
      when: __paired

    - name: Refuse to use LangFlow at a standby site
      ansible.builtin.fail:
        msg: "{{ __standby_refused }} Flows replicate from the writing site. Run `{{ __at_peer }}/flows.yml` with the same options."
      when: __at_standby and flows_verb | default('plan') not in ['check', 'drift']

    # Both sites have the timer, so that the comparison continues after a promotion.
    - name: Leave the drift check to the writing site
      when: __at_standby and flows_verb | default('plan') == 'drift'
      block:
        - name: Report that the drift check is skipped
          ansible.builtin.include_role:
            name: flows
            tasks_from: skip

        - name: End the drift check at the standby site
          ansible.builtin.meta: end_host
  roles:
    - role: flows
