---
# Check mode maps to --plan, which queries the nodes, injects no fault and uses the same exit codes.
- name: Run the drills, or plan them in check mode
  ansible.builtin.command:
    argv: >-
      {{ [drill_command, 'drill', 'run', '--inventory', drill_inventory, '--profile', drill_profile,
          '--repeat', drill_repeat | string]
         + ((drill_ids | split(',') if drill_ids is string else drill_ids) | map('regex_replace', '^', '--drill=') | list)
         + (['--yes-production', drill_yes_production] if drill_yes_production else [])
         + (['--vault-password-file', drill_vault_password_file] if drill_vault_password_file else [])
         + (['--plan'] if ansible_check_mode else []) }}
  environment:
    ANSIBLE_VAULT_PASSWORD_FILE: "{{ lookup('ansible.builtin.config', 'DEFAULT_VAULT_PASSWORD_FILE') or '' }}"
    # The results table is formatted for this terminal width.
    COLUMNS: "110"
  register: __drill_run
  check_mode: false
  changed_when: not ansible_check_mode and __drill_run.rc != 2
  failed_when: __drill_run.rc not in [0, 1, 2, 3]

- name: Show the drill results
  ansible.builtin.debug:
    msg: "{{ __drill_run.stdout_lines + __drill_run.stderr_lines }}"

- name: Fail unless all drills passed
  ansible.builtin.assert:
    that: __drill_run.rc == 0
    quiet: true
    fail_msg: "{{ __drill_meanings[__drill_run.rc] | default('') }}"
  vars:
    __drill_meanings:
      1: A drill failed. Its row above says FAIL, and the report page names the check that failed or the budget that was exceeded.
      2: "The drills could not start: {{ __drill_run.stderr | trim }}"
      3: >-
        No drill failed, but at least one {{ 'would be' if ansible_check_mode else 'was' }} skipped, and a skipped drill does not count as passed.
        The reason is shown above.
