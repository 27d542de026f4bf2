---
- name: Require an absolute path for the flows repository
  ansible.builtin.assert:
    that: flows_schedule_repository is match('/')
    fail_msg: >-
      The flows repository is "{{ flows_schedule_repository }}": set flows_repository to an absolute path, as in flows_repository: /srv/flows
    quiet: true

# Test as the unit's user, because Git refuses a repository owned by another account.
- name: Open the flows repository as the timer's user
  ansible.builtin.command:
    argv:
      - runuser
      - --login
      - "{{ flows_schedule_user }}"
      - --shell=/bin/sh
      - "--command=git -C {{ flows_schedule_repository | quote }} rev-parse --git-dir"
  register: __flows_schedule_look
  check_mode: false
  changed_when: false
  failed_when: false

- name: Fail if the timer's user cannot read the flows repository
  ansible.builtin.assert:
    that: __flows_schedule_look.rc == 0
    fail_msg: >-
      {{ flows_schedule_user }} (flows_schedule_user) cannot use {{ flows_schedule_repository }}: {{ __flows_schedule_look.stderr }}
    quiet: true
