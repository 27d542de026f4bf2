---
- name: Check the switchover request and the cluster's health
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ switchover_what in __switchover_holders }}"
      message: 'switchover_what is "{{ switchover_what }}": name vip, primary or master, as in -e switchover_what=primary.'
    - that: "{{ __switchover_from | length == 1 }}"
      message: "Exactly one node must have this role, but {{ __switchover_from | join(', ') or 'no node' }} has it now: see langflow-ha status."
    - that: "{{ switchover_to == '' or switchover_what == 'primary' }}"
      message: >-
        switchover_to is {{ switchover_to }}, but Keepalived or Sentinel chooses the node that takes over the {{ switchover_what }}: omit
        switchover_to.
    - that: "{{ switchover_to in [''] + switchover_status.summary.synchronous_standbys }}"
      message: >-
        switchover_to is {{ switchover_to }}, but the synchronous standby is
        {{ switchover_status.summary.synchronous_standbys | join(', ') or 'missing' }}: only a synchronous standby has every acknowledged write.
        {{ 'A standby site has none: omit switchover_to.' if switchover_status.summary.standby_leaders | default([]) else '' }}
    - that: "{{ switchover_status.verdict.can_fail_over or 'health' in switchover_accept }}"
      message: >-
        The cluster cannot fail over now: {{ switchover_status.verdict.because | join('; ') }}. Fix that first, or override the check:
        -e '{"switchover_accept": ["health"]}'
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
