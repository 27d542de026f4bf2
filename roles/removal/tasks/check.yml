---
- name: Check the removal request and the health of the remaining nodes
  ansible.builtin.assert:
    that: item.that
    fail_msg: "Nothing was changed. {{ item.message }}"
    quiet: true
  loop:
    - that: "{{ removal_nodes | length > 0 }}"
      message: >-
        The group removed is empty: move the departing host into it, with its ansible_host, and take it out of every other group.
    - that: "{{ __removal_holes | length == 0 or 'health' in removal_accept }}"
      message: >-
        The remaining nodes do not provide every service: {{ __removal_holes | join('; ') }}. Fix that first, or override the check:
        -e '{"removal_accept": ["health"]}'
  loop_control:
    label: "{{ item.message | regex_replace('[:,].*', '') }}"

- name: Show the removal plan
  ansible.builtin.debug:
    msg: "{{ __removal_summary }}"
  when: ansible_check_mode
