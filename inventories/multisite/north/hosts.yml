---
# The site north: three nodes that each run every tier. inventories/standard explains the groups.
# No node's name or address may occur at the other site.
all:
  vars:
    ansible_user: root
  children:
    cluster:
      hosts:
        a1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.11
        a2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.12
        a3:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.13
    balancer:
      hosts:
        a1:
        a2:
        a3:
    langflow:
      hosts:
        a1:
        a2:
        a3:
    etcd:
      hosts:
        a1:
        a2:
        a3:
    postgresql:
      hosts:
        a1:
        a2:
        a3:
    valkey:
      hosts:
        a1:
        a2:
        a3:
    minio:
      hosts:
        a1:
        a2:
        a3:
    monitoring:
      hosts:
        a1:
        a2:

    # Optional: one small machine at a third place, the same in both inventories and not in `cluster`.
    # With it, the standby site is promoted automatically.
    # witness:
    #   hosts:
    #     w:
    #       ansible_host: 198.18.30.11

    # Optional: the hosts that point the public name at a site that can serve. They are nodes of this site or the witness.
    # dns:
    #   hosts:
    #     a3:
