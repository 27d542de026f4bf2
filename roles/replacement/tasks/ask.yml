---
- name: Show the replacement plan
  ansible.builtin.debug:
    msg: "{{ __replacement_summary }}"
  when: ansible_check_mode

# Requiring the site's name instead of "yes" catches a wrong inventory.
- name: Prompt for confirmation of the replacement
  ansible.builtin.pause:
    prompt: "{{ __replacement_summary }} Type the site's name to go on"
  register: __replacement_answer
  when: replacement_yes | length == 0 and not ansible_check_mode

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: (replacement_yes or __replacement_answer.user_input | default('')) == replacement_site
    fail_msg: >-
      "{{ replacement_yes or __replacement_answer.user_input | default('') }}" is not this site's name; is it the right inventory?
      Nothing was changed. Where nobody can be asked: -e replacement_yes={{ replacement_site }}
    quiet: true
  when: not ansible_check_mode
