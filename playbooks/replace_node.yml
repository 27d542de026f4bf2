---
# Replaces a lost node with an empty machine of the same name and address: docs/nodes.md.
# This also works for the first node of a group. If interrupted, run it again.
#   ansible-playbook -i inventories/mysite playbooks/replace_node.yml -e replacement_node=n1
- name: Refuse --limit
  ansible.builtin.import_playbook: _refuse_limit.yml

- name: "1. Run the pre-checks and confirm the replacement"
  hosts: localhost
  connection: local
  gather_facts: false
  pre_tasks:
    - name: Read the cluster status
      ansible.builtin.include_tasks: tasks/status.yml
  roles:
    - role: replacement

# The roles join an empty node to the existing cluster and leave correct nodes unchanged.
- name: "2. Deploy the whole site"
  ansible.builtin.import_playbook: site.yml

# Other balancers may still have the old machine drained, for example for maintenance. The new machine has no record of that.
- name: "3. Return the replaced node to traffic"
  hosts: langflow
  become: true
  any_errors_fatal: true
  tasks:
    - name: Return the LangFlow node to traffic
      ansible.builtin.include_tasks: tasks/undrain.yml
      when: inventory_hostname == replacement_node

- name: "4. Wait until MinIO has healed the new drives"
  hosts: minio
  become: true
  tasks:
    - name: Wait for MinIO healing
      ansible.builtin.include_role:
        name: minio
        tasks_from: healed
      when: inventory_hostname == ansible_play_hosts | first

- name: "5. Report the result"
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Read the final cluster status
      ansible.builtin.include_tasks: tasks/status.yml

    - name: Report the result of the replacement
      ansible.builtin.include_role:
        name: replacement
        tasks_from: report
