---
- name: Reboot the node and wait for the connection
  ansible.builtin.reboot:
    reboot_timeout: "{{ update_packages_reboot_timeout }}"
    msg: Reboot for a package update
