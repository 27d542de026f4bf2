---
# Parameter: tenant_name. Drains only this tenant on the node.
- name: Restart the drained tenant
  vars:
    haproxy_server: "{{ __name }}/{{ tenant_name }}"
  block:
    - name: Drain the tenant on every balancer
      ansible.builtin.include_role:
        name: haproxy
        tasks_from: "{{ step.0 }}"
        apply:
          delegate_to: "{{ step.1 }}"
      loop: "{{ ['spare', 'drain'] | product(groups['balancer']) | list }}"
      loop_control:
        loop_var: step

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
