---
- name: Report the services that still need a reboot
  ansible.builtin.debug:
    msg: >-
      {{ inventory_hostname }} still uses files of before: {{ __update_packages_left | join(', ') }}. Only a boot renews
      what does not end by itself: -e update_packages_reboot=always
  when: __update_packages_left | default([]) | length > 0
