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
        canary_nodes has only {{ canary_nodes | join(', ') }}: a canary needs another node to be compared with. Run playbooks/upgrade.yml.
    - that: "{{ canary_policy == 'balance' }}"
      message: >-
        haproxy_backend_policy is {{ canary_policy }} (langflow_ha_mode: active_standby): only one node serves at a time, so traffic cannot be
        split. Run playbooks/upgrade.yml.
    - that: "{{ canary_share | float >= 1 and canary_share | float < 100 and __canary_weight | int < 100 }}"
      message: >-
        canary_share is {{ canary_share }}: with {{ canary_nodes | length }} nodes, each already gets {{ __canary_equal }} % of the requests. Set
        a smaller share, but at least 1.
    - that: "{{ canary_minutes | float >= 0 and (canary_minutes | float > 0 or not canary_decide | bool) }}"
      message: >-
        canary_minutes is {{ canary_minutes }}: set how many minutes the canary serves before the comparison. 0 skips the comparison and cannot be
        combined with canary_decide.
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"
  run_once: true
