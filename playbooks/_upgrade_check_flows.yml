---
# Imported by upgrade.yml and canary.yml, after the installation and before anything is silenced or stopped.
- name: Validate the stored flows with the new release
  hosts: upgrade_stop:upgrade_roll_first:upgrade_roll_last
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    # After an earlier run's migration, a refusal would only prolong the outage.
    - name: Refuse the upgrade if flows will stop
      ansible.builtin.include_role:
        name: flow_report
      vars:
        flow_report_accept_variable: upgrade_accept
      when: "'flows' not in upgrade_accept | default([]) and not __upgrade_resumes_migrated"
