---
# Parameter: tenant_name. Drains only this tenant on the node.
- name: Restart the drained tenant
  vars:
    haproxy_server: "{{ __name }}/{{ tenant_name }}"
    drain_tenant: "{{ tenant_name }}"
  block:
    - name: Check in HAProxy that the tenant has another ready LangFlow
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: spare
        apply:
          delegate_to: "{{ balancer }}"
      loop: "{{ groups['balancer'] }}"
      loop_control:
        loop_var: balancer

    - name: Leave the tenant's queued runs to the other nodes
      ansible.builtin.include_role:
        name: drain
        tasks_from: mark

    - name: Drain the tenant on every balancer
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: drain
        apply:
          delegate_to: "{{ balancer }}"
      loop: "{{ groups['balancer'] }}"
      loop_control:
        loop_var: balancer

    - name: Wait for the tenant's executing runs
      ansible.builtin.include_role:
        name: drain
        tasks_from: wait

    - name: Restart the tenant's LangFlow
      ansible.builtin.include_role:
        name: tenant
        tasks_from: restart
  always:
    - name: Return the tenant to traffic on every balancer
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: undrain
        apply:
          delegate_to: "{{ balancer }}"
      loop: "{{ groups['balancer'] }}"
      loop_control:
        loop_var: balancer

    # Last, because the marker makes the next run repeat an interrupted restart.
    - name: Let the tenant claim queued runs
      ansible.builtin.include_role:
        name: drain
        tasks_from: unmark
