---
# Operations with --allow-degraded start on a cluster that does not match its inventory.
operations:
  # Without a fourth LangFlow: with it, five nodes take more than half of two cores at rest.
  - name: "`site.yml`: two nodes for five members of etcd and Valkey"
    first:
      - [langflow-ha, lab, add, "--name={{ lab }}"]
      - [langflow-ha, lab, add, "--name={{ lab }}"]
      # Machines have processors of their own. Here two that install packages would take two fifths of all from those that serve.
      - [docker, update, --cpu-shares=50, "lfha-{{ lab }}-n4", "lfha-{{ lab }}-n5"]
      - "{{ regroup + 'n4 cluster etcd valkey'.split() }}"
      - "{{ regroup + 'n5 cluster etcd valkey'.split() }}"
    options: [--allow-degraded]
    run: [site.yml]
  - name: "`remove_node.yml`: both new nodes"
    first: ["{{ regroup + ['n4', 'removed'] }}", "{{ regroup + ['n5', 'removed'] }}"]
    options: [--allow-degraded]
    run: [remove_node.yml]
    then:
      - [langflow-ha, lab, remove, n5, "--name={{ lab }}"]
      - [langflow-ha, lab, remove, n4, "--name={{ lab }}"]
