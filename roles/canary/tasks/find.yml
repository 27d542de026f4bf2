---
- name: Query the health agent for the canary state
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, show]
  register: __canary_shown
  failed_when: false
  changed_when: false
  check_mode: false

- name: Refuse a health agent without canary support
  ansible.builtin.assert:
    that: __canary_shown.rc == 0
    fail_msg: >-
      Nothing was changed. The health agent of {{ canary_node }} and the balancers come from an older kit that does not support traffic shares.
      Run playbooks/site.yml first, with the previous langflow_version.
    quiet: true

- name: Add the canary node to the canary_here group
  ansible.builtin.group_by:
    key: canary_here
  changed_when: false
