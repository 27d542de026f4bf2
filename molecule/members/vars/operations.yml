---
# Operations with --allow-degraded start on a cluster that does not match its inventory.
operations:
  # No fourth LangFlow: with it, five idle nodes use more than half of two cores.
  - name: "`site.yml`: two nodes for five members of etcd and Valkey"
    first:
      - [langflow-ha, lab, add, "--name={{ lab }}"]
      - [langflow-ha, lab, add, "--name={{ lab }}"]
      # Unlike real machines, the nodes share CPUs. Two that install packages would take 40 % of the CPU time from the serving nodes.
      # 512 is half the default CPU weight. A much lower weight starves their Sentinels and SSH on a busy host.
      - [docker, update, --cpu-shares=512, "lfha-{{ lab }}-n4", "lfha-{{ lab }}-n5"]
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
