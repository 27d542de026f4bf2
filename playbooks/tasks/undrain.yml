---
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
