---
- name: Restore the flow
  ansible.builtin.command:
    argv: "{{ [restore_command, 'flow', restore_flow_id] + __restore_snapshot }}"
  register: __restore_flow_done
  changed_when: true

- name: Report the result of the flow restore
  ansible.builtin.debug:
    msg: >-
      The flow {{ __restore_done.name }} was restored to the project {{ __restore_done.project }}. Copy of the replaced flow:
      {{ __restore_done.kept_aside | default('none') }}.
  vars:
    __restore_done: "{{ __restore_flow_done.stdout | default('{}', true) | from_json }}"
  when: not ansible_check_mode
