---
- name: Query the health agent for the canary state
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, show]
  register: __canary_shown
  changed_when: false

- name: Send the traffic share to the health agent
  ansible.builtin.command:
    argv: ["{{ canary_agent }}", canary, "on", --weight, "{{ __canary_weight }}"]
  changed_when: true
  when: not __canary_shown.stdout is search(' ' ~ __canary_weight ~ ' %')
