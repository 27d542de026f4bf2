---
# The kit's configuration files are preserved, because force-confold is the module's default.
- name: Update the packages
  ansible.builtin.apt:
    name: "{{ __update_packages_known if __update_packages_by_name else omit }}"
    state: "{{ 'latest' if __update_packages_by_name else omit }}"
    only_upgrade: "{{ __update_packages_by_name }}"
    upgrade: "{{ omit if __update_packages_by_name else 'full' if update_packages_scope == 'full' else 'safe' }}"
    force_apt_get: true
    fail_on_autoremove: "{{ update_packages_scope != 'full' }}"
    lock_timeout: 600
  register: __update_packages_changed
  ignore_unreachable: true
  when: __update_packages_found.changes | length > 0

# Otherwise the run would end without reporting the node's state.
- name: Fail if the connection was lost during the package update
  ansible.builtin.assert:
    that: not __update_packages_changed.unreachable | default(false)
    fail_msg: "the connection was lost while apt was running: check on the node that apt has ended, then run `dpkg --configure -a`"
    quiet: true
