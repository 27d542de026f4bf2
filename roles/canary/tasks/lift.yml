---
# An agent from an older kit has no canary support, so its node already has a full share.
- name: Query the health agent for the canary state
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, show]
  register: __canary_shown
  failed_when: false
  changed_when: false

- name: Restore the node's full traffic share
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, "off"]
  changed_when: true
  when: __canary_shown.stdout is search('is on')
