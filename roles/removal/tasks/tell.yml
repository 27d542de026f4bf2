---
- name: Report the result of the removal and the remaining steps
  ansible.builtin.assert:
    that: removal_status.verdict.can_fail_over
    fail_msg: >-
      {{ removal_nodes | join(', ') }} is out, and the cluster cannot fail over: {{ removal_status.verdict.because | join('; ') }}. Fix that and
      run this again.
    success_msg: >-
      {{ removal_nodes | join(', ') }} is out, and any one node may be lost. Take it out of the group removed. On its disks is still all that it
      had (secrets, database): wipe them before the machine goes to others.
  when: not ansible_check_mode
