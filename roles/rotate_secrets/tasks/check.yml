---
- name: Check whether secrets can be rotated now
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ rotate_secrets_former | intersect(rotate_secrets_elsewhere) | length == 0 }}"
      message: "The pending rotation needs another playbook: run the one that `langflow-ha secrets rotate` names."
    # LangFlow gets a rolling restart, and an unreachable node would keep the previous secrets.
    - that: "{{ rotate_secrets_status.verdict.can_fail_over or 'health' in rotate_secrets_accept }}"
      message: >-
        The cluster cannot fail over now: {{ rotate_secrets_status.verdict.because | join('; ') }}. Fix that first, or override the check:
        -e '{"rotate_secrets_accept": ["health"]}'
    - that: "{{ __rotate_secrets_pauses | length == 0 or 'pause' in rotate_secrets_accept or ansible_check_mode }}"
      message: >-
        This rotation causes downtime: {{ __rotate_secrets_pauses | join('; ') }}. Announce it, then override the check:
        -e '{"rotate_secrets_accept": ["pause"]}'
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
