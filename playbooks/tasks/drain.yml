---
# Parameter: stopped, whether LangFlow is already stopped. The wait is then skipped: an agent that waits for its LangFlow would never finish.
# Parameter: rolling, whether the node's pool must stay in service.
- name: Wait until no health agent is restarting LangFlow
  ansible.builtin.include_role:
    name: health_agent
    tasks_from: await_others
  when: not stopped | default(false)

- name: Check in HAProxy that the node's pool has another ready LangFlow
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: spare
    apply:
      delegate_to: "{{ balancer }}"
  vars:
    haproxy_server: "{{ inventory_hostname | member_name }}"
  loop: "{{ groups['balancer'] if rolling | default(false) and (__pools or __tenants | default([])) else [] }}"
  loop_control:
    loop_var: balancer

- name: Leave queued runs to the other nodes
  ansible.builtin.include_role:
    name: drain
    tasks_from: mark

- name: Drain the node on every balancer
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: drain
    apply:
      delegate_to: "{{ balancer }}"
  vars:
    haproxy_server: "{{ inventory_hostname | member_name }}"
  loop: "{{ groups['balancer'] }}"
  loop_control:
    loop_var: balancer

- name: Wait for the node's executing runs
  ansible.builtin.include_role:
    name: drain
    tasks_from: wait
  when: not stopped | default(false)
