---
# Requiring the site's name instead of "yes" catches a wrong inventory.
- name: Prompt for confirmation of the package update
  ansible.builtin.pause:
    prompt: "{{ __update_packages_summary }} Type the site's name to go on"
  register: __update_packages_answer
  run_once: true
  when: update_packages_yes | length == 0 and not ansible_check_mode

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: (update_packages_yes or __update_packages_answer.user_input | default('')) == update_packages_site
    fail_msg: >-
      "{{ update_packages_yes or __update_packages_answer.user_input | default('') }}" is not this site's name; is it the right inventory?
      Nothing was changed. Where nobody can be asked: -e update_packages_yes={{ update_packages_site }}
    quiet: true
  run_once: true
  when: not ansible_check_mode
