---
# The cluster lacks a node at the start, hence --allow-degraded.
operations:
  - name: "`replace_node.yml`: the first node, lost with its disks"
    first: [[langflow-ha, lab, replace, n1, "--name={{ lab }}"]]
    options: [--allow-degraded]
    run: [replace_node.yml, --extra-vars=replacement_node=n1]
