---
# Before the first deployment: a network that filters by address would otherwise show itself only at the first failover.
- name: Check whether Keepalived runs or the node has the VIP
  ansible.builtin.shell:
    cmd: test -n "$(ip -oneline address show to {{ __keepalived_vip_address | quote }}/32)" || systemctl is-active --quiet keepalived.service
  register: __keepalived_in_use
  changed_when: false
  failed_when: false
  check_mode: false

- name: Test that the network delivers the VIP to each balancer, before Keepalived's first start
  when:
    - not ansible_check_mode
    # A balancer outside --limit may hold the VIP.
    - ansible_play_hosts | length == keepalived_members | length > 1
    - ansible_play_hosts | map('extract', hostvars, ['__keepalived_in_use', 'rc']) | min > 0
  block:
    - name: Install langflow-ha-node for the test of the VIP
      ansible.builtin.import_role:
        name: node_code
        rolespec_validate: false

    - name: Test the VIP on each balancer in turn
      ansible.builtin.include_tasks: prove_one.yml
      loop: "{{ ansible_play_hosts }}"
      loop_control:
        loop_var: __keepalived_holder
