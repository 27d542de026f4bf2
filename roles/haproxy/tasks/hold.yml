---
# Parameters: haproxy_hold_on, haproxy_hold_seconds. A balancer that is down has no requests to queue, and must not block a switchover.
- name: "{{ 'Queue API requests in HAProxy' if haproxy_hold_seconds | int > 0 else 'Release the API requests queued in HAProxy' }}"
  ansible.builtin.command:
    argv: [/usr/local/libexec/langflow-ha-haproxy, hold, "{{ haproxy_hold_seconds }}"]
  delegate_to: "{{ balancer }}"
  loop: "{{ haproxy_hold_on }}"
  loop_control:
    loop_var: balancer
  register: __haproxy_hold
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  # As in drain.yml.
  any_errors_fatal: false
  when: not ansible_check_mode

- name: Report balancers on which the hold command failed
  ansible.builtin.debug:
    msg: "{{ refused.balancer }}: {{ refused.stderr | default('', true) or refused.msg | default('') }}"
  loop: "{{ __haproxy_hold.results | selectattr('rc', 'defined') | rejectattr('rc', 'eq', 0) }}"
  loop_control:
    loop_var: refused
    label: "{{ refused.balancer }}"
