---
# Each operation starts on a cluster that does not match its inventory, hence --allow-degraded.
operations:
  - name: "`site.yml`: one more node"
    first: [[langflow-ha, lab, add, "--name={{ lab }}"]]
    options: [--allow-degraded]
    run: [site.yml]
  - name: "`remove_node.yml`: that node"
    first: ["{{ regroup + ['n4', 'removed'] }}"]
    options: [--allow-degraded]
    run: [remove_node.yml]
    then:
      - [langflow-ha, lab, remove, n4, "--name={{ lab }}"]
      - [ansible-playbook, "--inventory={{ inventory }}", --tags=backup, "{{ project }}/playbooks/site.yml"]
  - name: "`replace_node.yml`: the first node, lost with its disks"
    first: [[langflow-ha, lab, replace, n1, "--name={{ lab }}"]]
    options: [--allow-degraded]
    run: [replace_node.yml, --extra-vars=replacement_node=n1]
