---
- name: Show the flow report
  ansible.builtin.debug:
    msg: "{{ ([__flow_report_title ~ ': ' ~ __flow_report.summary] + __flow_report.lines) | join(__flow_report_end) }}"
  loop: "{{ __flow_report_results }}"
  loop_control:
    label: "{{ item.instance or 'default instance' }}"
  vars:
    __flow_report_title: "{{ 'Tenant ' ~ item.instance if item.instance else 'Default instance' }}"
    __flow_report: >-
      {{ item.stdout | from_json if item.rc == 0
         else {'summary': 'no report (exit code ' ~ item.rc ~ ')', 'lines': [item.stderr or item.msg]} }}
    __flow_report_end: "\n"
  run_once: true

- name: Require a flow report of every instance
  ansible.builtin.assert:
    that: __flow_report_errors | length == 0
    fail_msg: >-
      The flows could not be validated: see the report above. The site serves as before.
      {{ 'To continue without the report: ' ~ __flow_report_override if flow_report_accept_variable else '' }}
    quiet: true
  run_once: true

- name: Refuse to continue while flows will stop
  ansible.builtin.assert:
    that: __flow_report_blocking | int == 0
    fail_msg: >-
      [flows] {{ __flow_report_blocking }} of the stored flows will stop or could not be checked: see the report above.
      The site serves as before. Have their owners fix them, or accept that: {{ __flow_report_override }}
    quiet: true
  run_once: true
  when: flow_report_accept_variable | length > 0
