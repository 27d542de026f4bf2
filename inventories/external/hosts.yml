---
# Three identical nodes that use your load balancer and your PostgreSQL. The site survives the loss of any one node.
#
# Replace each CHANGE_ME by the machine's own IP address. Optional beside ansible_host, per host:
#   cluster_address    the address for traffic between the nodes, if it is not ansible_host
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
        n3:
          ansible_host: CHANGE_ME  # e.g. 198.18.10.13

    # Run HAProxy, as the targets of your load balancer; two or more.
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
