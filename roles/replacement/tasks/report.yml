---
- name: Check that the cluster tolerates a node failure again
  ansible.builtin.assert:
    that: replacement_status.verdict.can_fail_over
    fail_msg: >-
      {{ replacement_node }} is deployed, but the cluster cannot fail over: {{ replacement_status.verdict.because | join('; ') }}. Fix that, or
      wait if MinIO drives are still healing, and run this playbook again.
    success_msg: "{{ replacement_node }} is back, and the cluster again tolerates the loss of any one node."
  when: not ansible_check_mode
