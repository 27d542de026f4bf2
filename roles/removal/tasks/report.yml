---
- name: Report the result of the removal and the remaining steps
  ansible.builtin.assert:
    that: removal_status.verdict.can_fail_over
    fail_msg: >-
      {{ removal_nodes | join(', ') }} was removed, but the cluster cannot fail over: {{ removal_status.verdict.because | join('; ') }}. Fix that
      and run this playbook again.
    success_msg: >-
      {{ removal_nodes | join(', ') }} was removed, and the cluster tolerates the loss of any one node. Take it out of the group removed, and run
      site.yml --tags backup to back up that inventory. The node's disks still contain secrets and the database, so wipe them before the
      machine is reused.
  when: not ansible_check_mode
