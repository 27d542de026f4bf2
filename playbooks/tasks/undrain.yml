---
# First, because the next run recognises an interrupted drain by the state of the balancers.
- name: Let the node claim queued runs
  ansible.builtin.include_role:
    name: drain
    tasks_from: unmark

- name: Return the node to traffic on every balancer
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: undrain
    apply:
      delegate_to: "{{ balancer }}"
  vars:
    haproxy_server: "{{ inventory_hostname | member_name }}"
  loop: "{{ groups['balancer'] }}"
  loop_control:
    loop_var: balancer
