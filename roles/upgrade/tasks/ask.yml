---
# Parameter: __upgrade_question. Requiring the site's name instead of "yes" catches a wrong inventory.
- name: Prompt for confirmation of the version change
  ansible.builtin.pause:
    prompt: "{{ __upgrade_question }} Type the site's name to go on"
  register: __upgrade_answer
  run_once: true
  when: upgrade_yes | length == 0 and not ansible_check_mode

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: (upgrade_yes or __upgrade_answer.user_input | default('')) == upgrade_site
    fail_msg: >-
      "{{ upgrade_yes or __upgrade_answer.user_input | default('') }}" is not this site's name; is it the right inventory?
      Nothing was changed. Where nobody can be asked: -e upgrade_yes={{ upgrade_site }}
    quiet: true
  run_once: true
  when: not ansible_check_mode
