---
# Two sites: a running site gains a standby site, then switchovers, site losses, rejoins, the witness and DNS.
# Takes 65 to 95 minutes on two idle cores, so not part of `make test`: `make molecule S=sites`.
# One file against a running lab: `LAB_NAME=molecule-sites pytest -s molecule/sites/manual/test_loss.py`. Either site may be the writer.
ansible:
  env:
    LAB_OPTIONS: --topology sites --subnet 198.18.41.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: sites
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    - side_effect pair.yml
    # Until witness.yml arms automatic failover, only an operator promotes a site.
    - verify manual
    - side_effect ../../playbooks/witness.yml
    - side_effect dns.yml
    - verify
    - destroy
verifier:
  directory: tests
