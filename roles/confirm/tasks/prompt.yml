---
# Requiring the site's name instead of "yes" catches a wrong inventory.
- name: Prompt for the site name
  ansible.builtin.pause:
    prompt: "{{ confirm_question }} Type the site's name to continue"
  register: __confirm_answer
  run_once: true
  when: __confirm_given | length == 0

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: (__confirm_given or __confirm_answer.user_input | default('')) == confirm_site
    fail_msg: >-
      "{{ __confirm_given or __confirm_answer.user_input | default('') }}" is not this site's name. Check that the inventory is the right one.
      Nothing was changed. To confirm without a prompt, add -e {{ confirm_variable }}={{ confirm_site }}
    quiet: true
  run_once: true
