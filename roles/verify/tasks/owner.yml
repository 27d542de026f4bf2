---
- name: Look for the virtual IP on the node
  ansible.builtin.command:
    argv: >-
      {{ ['find', verify_active_file | dirname, '-ignore_readdir_race', '-path', verify_active_file]
         if verify_active_file else ['ip', '-o', 'addr', 'show', 'to', verify_vip ~ '/32'] }}
  register: __verify_address
  changed_when: false

- name: Check that exactly one balancer owns the VIP
  ansible.builtin.assert:
    that: __verify_owners | length == 1 or (__verify_owners | length == 0 and __verify_not_asked)
    fail_msg: >-
      {{ verify_vip }} is held by {{ __verify_owners | length }} balancers ({{ __verify_owners | join(', ') }}) instead of exactly one. To find
      the cause, run `journalctl -u keepalived -u langflow-ha-agent` on the balancers.
    quiet: true
  run_once: true
  vars:
    # With --limit, the owner may be an excluded balancer.
    __verify_not_asked: "{{ verify_balancers | difference(ansible_play_hosts) | length > 0 }}"
