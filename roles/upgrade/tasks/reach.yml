---
- name: Check whether the node is reachable
  ansible.builtin.ping:
  register: __upgrade_reached
  ignore_unreachable: true

- name: Refuse to continue while a node is unreachable
  ansible.builtin.assert:
    that: __upgrade_silent | length == 0
    fail_msg: >-
      Nothing was changed. {{ __upgrade_silent | join(', ') }} does not answer. Start it and run this playbook again, or make sure that it stays
      powered off until the run ends and continue without it: --limit '{{ __upgrade_limit | join(',') }}'. Replace it afterwards
      (playbooks/replace_node.yml).
    quiet: true
  run_once: true # noqa: run-once[task] - it fails for all of them
  vars:
    __upgrade_silent: >-
      {{ ansible_play_hosts_all
         | zip(ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__upgrade_reached', default={}) | map(attribute='unreachable', default=false))
         | selectattr(1) | map('first') | list }}
    __upgrade_limit: "{{ ([ansible_limit] if ansible_limit is defined else []) + (__upgrade_silent | map('regex_replace', '^', '!') | list) }}"
