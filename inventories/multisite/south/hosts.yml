---
# The site south: three nodes that each run every tier. inventories/standard explains the groups.
# No node's name or address may occur at the other site.
all:
  vars:
    ansible_user: root
  children:
    cluster:
      hosts:
        b1:
          ansible_host: CHANGE_ME  # e.g. 198.18.20.11
        b2:
          ansible_host: CHANGE_ME  # e.g. 198.18.20.12
        b3:
          ansible_host: CHANGE_ME  # e.g. 198.18.20.13
    balancer:
      hosts:
        b1:
        b2:
        b3:
    langflow:
      hosts:
        b1:
        b2:
        b3:
    etcd:
      hosts:
        b1:
        b2:
        b3:
    postgresql:
      hosts:
        b1:
        b2:
        b3:
    valkey:
      hosts:
        b1:
        b2:
        b3:
    minio:
      hosts:
        b1:
        b2:
        b3:
    monitoring:
      hosts:
        b1:
        b2:

    # Optional: one small machine at a third place, the same in both inventories and not in `cluster`.
    # With it, the standby site is promoted automatically.
    # witness:
    #   hosts:
    #     w:
    #       ansible_host: 198.18.30.11

    # Optional: the hosts that point the public name at a site that can serve. They are nodes of this site or the witness.
    # dns:
    #   hosts:
    #     b3:
