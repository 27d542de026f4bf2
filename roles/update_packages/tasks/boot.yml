---
- name: Reboot the node and wait for the connection
  ansible.builtin.reboot:
    reboot_timeout: "{{ update_packages_reboot_timeout }}"
    msg: Update of the packages
