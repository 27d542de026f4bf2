---
- name: Check whether the node is reachable
  ansible.builtin.ping:
  register: __restore_reached
  ignore_unreachable: true

- name: Refuse to restore while a node is unreachable
  ansible.builtin.assert:
    that: __restore_silent | length == 0
    fail_msg: >-
      No database was replaced. {{ __restore_silent | join(', ') }} does not answer. Start it and run this playbook again, or make sure that it
      stays powered off until the restore ends and continue without it: --limit '{{ __restore_limit | join(',') }}'
    quiet: true
  run_once: true # noqa: run-once[task] - it fails for all of them
  vars:
    # A node that was lost earlier in the run has no result here and stays excluded.
    __restore_silent: >-
      {{ ansible_play_hosts_all
         | zip(ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__restore_reached', default={}) | map(attribute='unreachable', default=false))
         | selectattr(1) | map('first') | list }}
    # Extend an existing --limit, in case a second node is dead.
    __restore_limit: "{{ ([ansible_limit] if ansible_limit is defined else []) + (__restore_silent | map('regex_replace', '^', '!') | list) }}"
