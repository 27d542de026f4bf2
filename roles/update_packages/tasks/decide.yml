---
- name: Query the package state again
  ansible.builtin.import_tasks: gather.yml

- name: Determine the required service restarts and reboot
  ansible.builtin.set_fact:
    __update_packages_boot: "{{ __update_packages_boots_now }}"
    __update_packages_restart: "{{ [] if __update_packages_boots_now else __update_packages_renewable }}"
    __update_packages_left: >-
      {{ [] if __update_packages_boots_now
         else (['the kernel'] if __update_packages_found.boot and not __update_packages_found.container else [])
              + (__update_packages_found.stale | difference(__update_packages_renewable)) }}
