---
# Three identical nodes that each run every tier. The site survives the loss of any one node.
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
        n1:
          ansible_host: 198.18.10.11
        n2:
          ansible_host: 198.18.10.12
        n3:
          ansible_host: 198.18.10.13

    # The groups below assign tiers to nodes. Here every node runs every tier, but a node added later can run only some.

    # Load balancers (HAProxy and Keepalived), which share the VIP; two or more.
    balancer:
      hosts:
        n1:
        n2:
        n3:

    # Run LangFlow; two or more.
    langflow:
      hosts:
        n1:
        n2:
        n3:

    # The quorum that elects the PostgreSQL primary; three or five, never an even number.
    etcd:
      hosts:
        n1:
        n2:
        n3:

    # Run the database; two or more, on Debian 13.
    postgresql:
      hosts:
        n1:
        n2:
        n3:

    # Run the queue and elect its master; three or five.
    valkey:
      hosts:
        n1:
        n2:
        n3:

    # Store the files, erasure coded; three or more, or none with storage_backend s3.
    # Each needs a dedicated disk, mounted at /var/lib/minio.
    minio:
      hosts:
        n1:
        n2:
        n3:

    # Collect metrics and send alerts (alert_mail_to and others); one, or two for redundancy. If empty, no monitoring is installed.
    monitoring:
      hosts:
        n1:
        n2:
