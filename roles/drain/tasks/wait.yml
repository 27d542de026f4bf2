---
# Ansible shows a task's output only at its end, so the runs are listed before the long wait.
- name: List LangFlow's executing runs
  ansible.builtin.command:
    cmd: "{{ __drain_command }} --seconds=2"
  register: __drain_before
  changed_when: false
  when: not ansible_check_mode

- name: Let LangFlow's executing runs finish
  when: not ansible_check_mode and __drain_before.stdout | trim | length > 0
  block:
    - name: Report the runs that delay the drain
      ansible.builtin.debug:
        msg: "{{ ['Waiting at most ' ~ drain_seconds ~ ' s for:'] + __drain_before.stdout_lines | select | list }}"

    - name: Wait for LangFlow's executing runs
      ansible.builtin.command:
        cmd: "{{ __drain_command }} --seconds={{ drain_seconds | int }}"
      register: __drain_after
      changed_when: false

    - name: Report the runs that outlasted the drain
      ansible.builtin.debug:
        msg: >-
          {{ ['Not finished after ' ~ drain_seconds ~ ' s:'] + __drain_after.stdout_lines | select | list
             + ['A stop of LangFlow waits as long again.',
                '`langflow-ha runs list` then shows the lost runs.'] }}
      when: __drain_after.stdout | trim | length > 0
