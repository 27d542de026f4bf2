---
# Three equal machines, each of which does everything. Any one of them may die.
#
# Replace each CHANGE_ME by the machine's own IP address. Optional beside ansible_host, per host:
#   cluster_address    the address for traffic between the nodes, if it is not ansible_host
#   vip_interface      the interface for the virtual address, if it is not the one with the cluster address
#   vip_base_priority  101 to 214, less than 40 apart; by default the first balancer has 200, the second 185
all:
  vars:
    # The account to log in with. It has to be root or be allowed to use sudo without a password.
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

    # What runs where: here everything runs everywhere. A machine that is added later need not do everything.

    # Hold the virtual address and balance; two or more.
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

    # Vote on who is primary; three or five, never an even number.
    etcd:
      hosts:
        n1:
        n2:
        n3:

    # Hold the database; two or more, on Debian 13.
    postgresql:
      hosts:
        n1:
        n2:
        n3:

    # Hold the queue and vote on its master; three or five.
    valkey:
      hosts:
        n1:
        n2:
        n3:

    # Hold the files, erasure coded; three or more, or none with storage_backend s3.
    # Each with a disk of its own, mounted at /var/lib/minio.
    minio:
      hosts:
        n1:
        n2:
        n3:

    # Watch all of it, and send alerts (alert_mail_to and others); one, or two that do the same. None: nothing of it is installed.
    monitoring:
      hosts:
        n1:
        n2:
