---
- name: Show the removal plan
  ansible.builtin.debug:
    msg: "{{ __removal_summary }}"
  when: ansible_check_mode

# Requiring the site's name instead of "yes" catches a wrong inventory.
- name: Prompt for confirmation of the removal
  ansible.builtin.pause:
    prompt: "{{ __removal_summary }} Type the site's name to go on"
  register: __removal_answer
  when: removal_yes | length == 0 and not ansible_check_mode

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: (removal_yes or __removal_answer.user_input | default('')) == removal_site
    fail_msg: >-
      "{{ removal_yes or __removal_answer.user_input | default('') }}" is not this site's name; is it the right inventory?
      Nothing was changed. Where nobody can be asked: -e removal_yes={{ removal_site }}
    quiet: true
  when: not ansible_check_mode
