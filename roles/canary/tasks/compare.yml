---
- name: Wait while the canary serves traffic
  ansible.builtin.pause:
    seconds: "{{ (canary_minutes | float * 60) | int }}"

# Exit codes: 0 promote, 1 abort, 3 undecided. 2 means that a balancer could not be queried; continue, so that the operator still gets a report.
- name: Compare the canary with the other nodes
  ansible.builtin.command:
    argv:
      - "{{ canary_command }}"
      - canary
      - --json
      - --inventory={{ canary_inventory }}
      - --node={{ canary_node }}
      - --minutes={{ [canary_minutes | float, 0.1] | max }}
      - --requests={{ canary_requests }}
  environment:
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') or '' }}"
  register: __canary_compared
  failed_when: __canary_compared.rc not in [0, 1, 2, 3]
  changed_when: false
  become: false
  delegate_to: localhost

- name: Show the canary comparison
  ansible.builtin.debug:
    msg: "{{ __canary_lines }}"

- name: Group the node by the verdict
  ansible.builtin.group_by:
    key: "canary_{{ __canary_verdict | replace(' ', '_') }}"
  changed_when: false
