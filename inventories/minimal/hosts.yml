---
# Two nodes that run the services and a small witness that only votes. The site survives the loss of either node.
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
          ansible_host: CHANGE_ME  # e.g. 198.18.10.11
        n2:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.12
        # The witness: 1 GB of memory is enough. Without it, two nodes cannot tell a dead peer from a network partition.
        w1:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.13

    # Load balancers (HAProxy and Keepalived), which share the VIP; two or more.
    balancer:
      hosts:
        n1:
        n2:

    # Run LangFlow; two or more.
    langflow:
      hosts:
        n1:
        n2:

    # The quorum that elects the PostgreSQL primary; three or five, never an even number.
    etcd:
      hosts:
        n1:
        n2:
        w1:

    # Run the database; two or more, on Debian 13.
    postgresql:
      hosts:
        n1:
        n2:

    # Run the queue and elect its master; three or five.
    valkey:
      hosts:
        n1:
        n2:
        w1:

    # Collect metrics and send alerts (alert_mail_to and others); one, or two for redundancy. If empty, no monitoring is installed.
    monitoring:
      hosts:
        n1:
        n2:

    # Serves the files, with storage_backend nfs and no NFS server of your own; one host without LangFlow, or leave it out.
    # nfs_server:
    #   hosts:
    #     w1:
