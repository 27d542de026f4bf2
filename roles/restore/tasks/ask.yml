---
- name: Ask for the name of the site
  ansible.builtin.pause:
    prompt: "Type the name of the site ({{ restore_site_name }}) to replace what is there now"
  register: __restore_answer
  run_once: true
  when:
    - restore_confirm | length == 0
    - not ansible_check_mode

- name: Check the confirmation against the site name
  ansible.builtin.assert:
    that: __restore_answer.user_input | default(restore_confirm, true) == restore_site_name
    fail_msg: "Nothing was changed: the answer is not the name of the site, {{ restore_site_name }}. Without a terminal, give -e restore_confirm=…"
    quiet: true
  run_once: true
  when: not ansible_check_mode
