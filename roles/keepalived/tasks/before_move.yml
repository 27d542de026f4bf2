---
# If a step fails, the VIP still moves, and langflow-ha-vip-leave resets its connections.
- name: Prepare the VIP owner to keep its connections
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", hold]
  register: __keepalived_hold
  changed_when: __keepalived_holds
  failed_when: false
  when: keepalived_keep_connections | bool and __keepalived_other_hosts | length > 0 and not ansible_check_mode

- name: Prepare the other balancers to forward the VIP's connections
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", forward]
    stdin: "{{ __keepalived_hold.stdout }}"
  delegate_to: "{{ keepalived_host }}"
  loop: "{{ __keepalived_other_hosts if __keepalived_holds else [] }}"
  loop_control:
    loop_var: keepalived_host
  register: __keepalived_forward
  changed_when: true
  failed_when: false
  ignore_unreachable: true
  # Otherwise an unreachable host ends the play even if it is ignored.
  any_errors_fatal: false

- name: Check that the network delivers forwarded packets
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", probe]
    stdin: "{{ __keepalived_forwarders | map(attribute='stdout') | map('from_json') | list | to_json }}"
  register: __keepalived_probe
  changed_when: false
  failed_when: false
  when: __keepalived_holds and __keepalived_forwarders | selectattr('rc') | length == 0

- name: Report that the VIP's connections cannot be kept
  ansible.builtin.debug:
    msg: >-
      A VIP move from {{ inventory_hostname }} resets the open connections: {{ __keepalived_refusals | join('; ') }}.
      See docs/vip-moves.md.
  when: __keepalived_refusals | length > 0

- name: Cancel the handover of the VIP's connections
  ansible.builtin.include_tasks: settle_move.yml
  vars:
    __keepalived_step: cancel
  when: __keepalived_holds and __keepalived_refusals | length > 0
