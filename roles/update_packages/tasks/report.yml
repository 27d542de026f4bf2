---
- name: Report the services that still need a reboot
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} still has processes that use outdated files: {{ __update_packages_left | join(', ') }}. Those that do not exit on
      their own need a reboot: -e update_packages_reboot=always
  when: __update_packages_left | default([]) | length > 0
