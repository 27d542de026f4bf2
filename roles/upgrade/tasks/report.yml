---
# Parameters: upgrade_failed_nodes, upgrade_left_out, upgrade_restored, upgrade_stranded, upgrade_kept.
- name: Report the result of the upgrade
  ansible.builtin.assert:
    that: upgrade_failed_nodes | length == 0
    fail_msg: >-
      LangFlow {{ upgrade_version }} {{ 'is not on every node' if upgrade_kept else 'was not accepted' }}. {{ upgrade_failed_nodes | join(', ') }}:
      {{ upgrade_failed_nodes | map('extract', hostvars) | map(attribute='__upgrade_why', default='became unreachable') | unique | join('; ') }}.
      {{ __upgrade_end_out if upgrade_left_out else __upgrade_end_stranded if upgrade_stranded else __upgrade_end_restored if upgrade_restored
         else __upgrade_end_kept if upgrade_kept else __upgrade_end_back }}
    success_msg: >-
      Every node{{ ' except ' ~ __upgrade_absent | join(', ') if __upgrade_absent else '' }} has LangFlow
      {{ upgrade_version }}.
  vars:
    __upgrade_absent: "{{ upgrade_nodes | difference(ansible_play_hosts) }}"
  run_once: true
  when: not ansible_check_mode
