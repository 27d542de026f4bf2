---
- name: Check that the cluster tolerates a node failure again
  ansible.builtin.assert:
    that: replacement_status.verdict.can_fail_over
    fail_msg: >-
      {{ replacement_node }} is deployed, and the cluster cannot fail over: {{ replacement_status.verdict.because | join('; ') }}. Fix that, or
      wait where drives are still being filled, and run this again.
    success_msg: "{{ replacement_node }} is back: any one node may be lost again."
  when: not ansible_check_mode
