---
- name: Check whether the LangFlow release is installed
  ansible.builtin.stat:
    path: "{{ flow_report_release }}/.complete"
  register: __flow_report_installed

- name: Report that check mode cannot validate the flows yet
  ansible.builtin.debug:
    msg: The stored flows were not validated, because the release is not installed. Run playbooks/upgrade_prepare.yml.
  when: flow_report_instances | length > 0 and ansible_check_mode and not __flow_report_installed.stat.exists

# The report runs with the archive's patches, which are those that the release will get.
- name: Validate the stored flows with the LangFlow release
  ansible.builtin.command:
    argv: >-
      {{ [flow_report_admin] + (['--tenant', instance] if instance else []) + ['--release', flow_report_release]
         + flow_report_admin_options
         + ['--low-priority', 'script', '/usr/local/bin/langflow-ha-node', 'flow-report', '--running=' ~ __flow_report_running,
            '--limit=' ~ flow_report_limit] }}
  loop: "{{ flow_report_instances }}"
  loop_control:
    loop_var: instance
    label: "{{ instance or 'default instance' }}"
  register: __flow_report_ran
  changed_when: false
  # report.yml fails after it has shown the other instances.
  failed_when: false
  check_mode: false
  when: not ansible_check_mode or __flow_report_installed.stat.exists
