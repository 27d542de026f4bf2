---
# Every tier has dedicated nodes, so that each can be sized and scaled separately.
#
# Replace each CHANGE_ME by the machine's own IP address. Optional beside ansible_host, per host:
#   cluster_address    the address for traffic between the nodes, if it is not ansible_host
#   vip_interface      the interface for the virtual IP (VIP), if it is not the one with the cluster address
#   vip_base_priority  101 to 214, less than 40 apart; by default the first balancer has 200, the second 185
all:
  vars:
    # The account to log in with. It has to be root or be allowed to use sudo. For a sudo password, see docs/inventory.md.
    ansible_user: root
  children:
    # Every machine of the site.
    cluster:
      hosts:
        # Balancers.
        b1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.21
        b2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.22
        # LangFlow: editors, runners and workers.
        l1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.31
        l2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.32
        l3:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.33
        l4:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.34
        l5:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.35
        l6:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.36
        # PostgreSQL, etcd and Valkey.
        d1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.41
        d2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.42
        d3:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.43
        # Files.
        s1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.51
        s2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.52
        s3:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.53
        s4:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.54

    # Load balancers (HAProxy and Keepalived), which share the VIP; two or more.
    balancer:
      hosts:
        b1:
        b2:

    # Run LangFlow, in pools of two or more (docs/pools.md). Without pools, list the hosts here directly.
    langflow:
      children:
        # Serve the editor and the management API.
        langflow_editor:
          hosts:
            l1:
            l2:
        # Run flows for API clients.
        langflow_runner:
          hosts:
            l3:
            l4:
        # Run background jobs and triggers. Without this group, the runners do.
        langflow_worker:
          hosts:
            l5:
            l6:

    # The quorum that elects the PostgreSQL primary; three or five, never an even number.
    etcd:
      hosts:
        d1:
        d2:
        d3:

    # Run the database; two or more, on Debian 13.
    postgresql:
      hosts:
        d1:
        d2:
        d3:

    # Run the queue and elect its master; three or five.
    valkey:
      hosts:
        d1:
        d2:
        d3:

    # Store the files, erasure coded; three or more, or none with storage_backend s3 or nfs.
    # Each needs a dedicated disk, mounted at /var/lib/minio.
    minio:
      hosts:
        s1:
        s2:
        s3:
        s4:

    # Collect metrics and send alerts (alert_mail_to and others); one, or two for redundancy. If empty, no monitoring is installed.
    monitoring:
      hosts:
        b1:
        b2:
