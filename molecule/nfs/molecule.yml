---
# NFS between virtual machines: a real client and server, and the loss of either.
# Takes about 15 minutes, so not part of `make test`: `make molecule S=nfs`.
ansible:
  env:
    LAB_OPTIONS: --topology nfs --subnet 198.18.23.0/24 --memory 400
    ANSIBLE_TIMEOUT: "60"
  playbooks:
    converge: converge.yml
scenario:
  name: nfs
  test_sequence:
    - destroy
    - create
    - converge
    - idempotence
    # The tests inject the faults. Each test reverts its fault and waits until the nodes are healthy.
    - verify
    - destroy
verifier:
  directory: tests
