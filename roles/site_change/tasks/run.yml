---
- name: Plan the site {{ site_change_action }}
  ansible.builtin.command:
    argv: "{{ __site_change_words + ['--json'] }}"
  register: __site_change_planned
  changed_when: false
  check_mode: false

- name: Show the steps of the site {{ site_change_action }}
  ansible.builtin.debug:
    msg: "{{ __site_change_plan.notes + __site_change_plan.steps }}"
  changed_when: ansible_check_mode and __site_change_plan.steps | length > 0

- name: Carry out the site {{ site_change_action }}
  when: __site_change_plan.steps | length > 0 and not ansible_check_mode
  block:
    - name: Prompt for the confirmation of the site change
      ansible.builtin.pause:
        prompt: "{{ __site_change_plan.question }} Type {{ __site_change_plan.confirm }} to continue (or add -e site_confirm=NAME)"
      register: __site_change_answer
      when: __site_change_plan.question | length > 0 and site_change_confirmed | length == 0

    - name: Run the steps of the site {{ site_change_action }}
      ansible.builtin.command:
        argv: "{{ __site_change_words + ['--confirm=' ~ (site_change_confirmed or __site_change_answer.user_input | default(''))] }}"
      register: __site_change_done
      changed_when: true

    - name: Show the result of the site {{ site_change_action }}
      ansible.builtin.debug:
        msg: "{{ __site_change_done.stdout_lines }}"
