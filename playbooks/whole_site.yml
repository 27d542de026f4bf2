---
# Imported first by playbooks in which one host acts for the whole site: --limit would skip that play and let the later plays run.
# "all" is needed because --limit skips a play for "localhost" alone. "localhost" covers an inventory without hosts.
- name: Require a run on the whole site
  hosts: all:localhost
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Refuse --limit
      ansible.builtin.fail:
        msg: >-
          Nothing was changed. --limit {{ ansible_limit }} would leave out what this playbook has to see or to change: run it again without
          --limit. Where it works on one node, a variable names that (-e maintenance_node=n2); its first lines say which.
      when: ansible_limit is defined
      run_once: true # noqa: run-once[task]
