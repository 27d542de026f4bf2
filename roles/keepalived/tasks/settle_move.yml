---
# Parameter: __keepalived_step, moved or cancel.
- name: List the connections that stay with the old VIP owner
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", "{{ __keepalived_step }}"]
  register: __keepalived_kept
  changed_when: true

- name: Limit forwarding on the other balancers to the listed connections
  ansible.builtin.command:
    argv: ["{{ __keepalived_handover }}", narrow]
    stdin: "{{ __keepalived_kept.stdout }}"
  delegate_to: "{{ keepalived_host }}"
  loop: "{{ __keepalived_forwarders | rejectattr('rc') | map(attribute='keepalived_host') }}"
  loop_control:
    loop_var: keepalived_host
  changed_when: true
  ignore_unreachable: true
  any_errors_fatal: false

- name: Report the connections that stay with the old VIP owner
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} serves its {{ (__keepalived_kept.stdout | from_json).connections | length }} open
      connections until they end, for at most {{ keepalived_drain_seconds }} s.
  when: __keepalived_step == 'moved'
