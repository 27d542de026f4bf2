---
# What a site does by itself: a spare joins when an alert fires, a timer finds flows that differ, two LangFlows that leak are restarted one after the other.
# Half an hour, most of it the patience of the rules, so `make test` does not call it: `make molecule S=healing`.
ansible:
  env:
    LAB_OPTIONS: --nodes 1 --subnet 198.18.26.0/24
  playbooks:
    prepare: prepare.yml
scenario:
  name: healing
  test_sequence:
    - destroy
    - create
    - prepare
    - converge
    # The tests act: they make the alert and the leaks.
    - verify
    - destroy
verifier:
  directory: tests
