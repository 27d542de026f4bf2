---
- name: Query the health agent for the canary state
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, show]
  register: __canary_shown
  changed_when: false

- name: Restore the node's full traffic share
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, "off"]
  changed_when: true
  when: __canary_shown.stdout is search('is on')
