---
# Moves the node's traffic and leader roles to other nodes. For plays with serial: 1.
- name: Drain the LangFlow node
  ansible.builtin.include_tasks: drain.yml
  when: __is.langflow

- name: Turn on maintenance mode in the health agent
  ansible.builtin.include_role:
    name: maintenance
    tasks_from: agent
  vars:
    maintenance_state: "on"

- name: Switch the Valkey master to another node
  ansible.builtin.include_role:
    name: valkey
    tasks_from: hand_over
  when: __is.valkey

- name: Switch the PostgreSQL primary to another node
  ansible.builtin.include_role:
    name: postgresql
    tasks_from: hand_over
  when: __is.postgresql

- name: Check whether the node owns the VIP
  ansible.builtin.include_role:
    name: "{{ __vip_role }}"
    tasks_from: locate
  when: __is.balancer

- name: Move the VIP to another balancer
  ansible.builtin.include_role:
    name: "{{ __vip_role }}"
    tasks_from: restart
  when: inventory_hostname in groups['vip_owner_true'] | default([])

# Also on a balancer that owned the VIP until a moment ago.
- name: Wait for the connections that HAProxy still serves
  ansible.builtin.include_role:
    name: "{{ __vip_role }}"
    tasks_from: drain
  when: __is.balancer
