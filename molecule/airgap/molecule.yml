---
# Deploys three air-gapped nodes from an air-gapped controller and one signed archive, as docs/airgap.md describes.
# Adds firewall rules on the host, so not part of `make test`: `make molecule S=airgap`.
ansible:
  env:
    LAB_OPTIONS: --topology standard --subnet 198.18.62.0/24
  playbooks:
    prepare: prepare.yml
    converge: converge.yml
    destroy: destroy.yml
scenario:
  name: airgap
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - verify
    - destroy
verifier:
  directory: tests
