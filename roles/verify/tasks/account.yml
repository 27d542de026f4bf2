---
# The account is missing on a new site, on one of an earlier kit, and after an adoption or the restore of an older database.
# A new secret key changes its password.
- name: Create or repair the kit's account in LangFlow's database
  ansible.builtin.command:
    argv: ["{{ verify_admin }}", script, "-"]
    stdin: "{{ [{'password': verify_kit_password}] | users_program('repair-kit') }}"
  loop: "{{ verify_account_nodes if verify_kit_password | length > 0 else [] }}"
  loop_control:
    loop_var: __verify_node
    break_when: __verify_repair.rc | default(1) == 0
  delegate_to: "{{ __verify_node }}"
  register: __verify_repair
  ignore_unreachable: true
  changed_when: __verify_repair.rc | default(1) == 0
  failed_when: false
  no_log: "{{ verify_no_log }}"

# A standby site cannot write the account, so the administrator stands in.
- name: Use LangFlow again
  ansible.builtin.import_tasks: use.yml
  vars:
    __verify_as_kit: "{{ __verify_repair is changed }}"

- name: Check that LangFlow accepted a login
  ansible.builtin.assert:
    that: not __verify_outcome.refused | default(false)
    fail_msg: >-
      {{ __verify_outcome.failure | default('') }}.
      {% if __verify_repair is changed %}The account {{ __verify_kit_name }} was just written to this site's database:
      check that {{ verify_url }} leads to this site.
      {% else %}{{ verify_superuser }} does not have the vault's password, and no node could set up the account {{ __verify_kit_name }}:
      {{ __verify_repair.results | default([]) | map(attribute='stderr_lines', default=[]) | select | map('last') | unique | join('; ') or 'no answer' }}.
      If this is a standby site, run playbooks/verify.yml at the writing site first.
      {% endif %}
    quiet: true
