---
# Parameters: haproxy_hold_on, haproxy_hold_seconds. A balancer that is down has no requests to queue, and must not block a switchover.
# To keep the clients' wait short, the busiest balancer queues last and is released first. Reading the loads also opens the SSH connections.
- name: Order the balancers for queueing
  when:
    - haproxy_hold_seconds | int > 0
    - not ansible_check_mode
  block:
    - name: Read the load of HAProxy
      ansible.builtin.command:
        argv: [/usr/local/libexec/langflow-ha-haproxy, load]
      delegate_to: "{{ balancer }}"
      loop: "{{ haproxy_hold_on }}"
      loop_control:
        loop_var: balancer
      register: __haproxy_loads
      changed_when: false
      failed_when: false
      ignore_unreachable: true
      any_errors_fatal: false

    - name: Sort the reachable balancers by load
      ansible.builtin.set_fact:
        __haproxy_by_load: >-
          {{ reached | map(attribute='stdout', default='') | map('int') | zip(reached | map(attribute='balancer')) | sort | map('last') | list }}
      vars:
        reached: "{{ __haproxy_loads.results | selectattr('rc', 'defined') }}"

- name: "{{ 'Queue API requests in HAProxy' if haproxy_hold_seconds | int > 0 else 'Release the API requests queued in HAProxy' }}"
  ansible.builtin.command:
    argv: [/usr/local/libexec/langflow-ha-haproxy, hold, "{{ haproxy_hold_seconds }}"]
  delegate_to: "{{ balancer }}"
  loop: "{{ by_load if haproxy_hold_seconds | int > 0 else (by_load[::-1] + haproxy_hold_on) | select('in', haproxy_hold_on) | unique }}"
  loop_control:
    loop_var: balancer
  vars:
    by_load: "{{ __haproxy_by_load | default([]) }}"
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
