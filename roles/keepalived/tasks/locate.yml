---
# Entry point for later plays: adds the node to the group vip_owner_true or vip_owner_false. The IPv6 VIP follows the IPv4 VIP.
- name: Check whether this node owns the VIP
  ansible.builtin.command:
    argv: [ip, -o, address, show, to, "{{ keepalived_vip_ipv4 | split('/') | first }}/32"]
  register: __keepalived_vip
  changed_when: false
  check_mode: false

- name: Group the node by VIP ownership
  ansible.builtin.group_by:
    key: vip_owner_{{ 'true' if __keepalived_vip.stdout | trim | length > 0 else 'false' }}
  changed_when: false
