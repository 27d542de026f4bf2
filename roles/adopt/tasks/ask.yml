---
# Parameter: __adopt_question. Asks for the site name instead of "yes", which catches a wrong inventory.
- name: Prompt for confirmation of the site name
  ansible.builtin.pause:
    prompt: "{{ __adopt_question }} Type the site's name to go on"
  register: __adopt_answer
  when: adopt_yes | length == 0 and not ansible_check_mode

- name: Require the site name as confirmation
  ansible.builtin.assert:
    that: (adopt_yes or __adopt_answer.user_input | default('')) == adopt_site
    fail_msg: >-
      "{{ adopt_yes or __adopt_answer.user_input | default('') }}" is not this site's name; is it the right inventory?
      Nothing was done. Where nobody can be asked: adopt_yes={{ adopt_site }}
    quiet: true
  when: not ansible_check_mode
