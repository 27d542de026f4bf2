---
- name: Validate the canary settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ canary_node in canary_nodes }}"
      message: >-
        canary_node is "{{ canary_node }}": name one of {{ canary_nodes | join(', ') }}, as in -e canary_node={{ canary_nodes | last }}
    - that: "{{ canary_nodes | length > 1 }}"
      message: >-
        canary_nodes is {{ canary_nodes | join(', ') }} alone: there is nothing to compare it with. Run playbooks/upgrade.yml.
    - that: "{{ canary_policy == 'balance' }}"
      message: >-
        haproxy_backend_policy is {{ canary_policy }} (langflow_ha_mode: active_standby): one node serves at a time, so there are no shares.
        Run playbooks/upgrade.yml.
    - that: "{{ canary_share | float >= 1 and canary_share | float < 100 and __canary_weight | int < 100 }}"
      message: >-
        canary_share is {{ canary_share }}: of {{ canary_nodes | length }} nodes each has {{ __canary_equal }} % anyway. Name less than that, 1 at least.
    - that: "{{ canary_minutes | float >= 0 and (canary_minutes | float > 0 or not canary_decide | bool) }}"
      message: >-
        canary_minutes is {{ canary_minutes }}: name how long to look before it is compared. 0 compares nothing, so canary_decide cannot be set with it.
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
  run_once: true
