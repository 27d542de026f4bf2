---
- name: Restart the services that use outdated files
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: restarted
  loop: "{{ __update_packages_restart | difference(update_packages_kit_units) }}"
