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
          Nothing was changed. --limit {{ ansible_limit }} would leave out nodes that this playbook needs: run it again without
          --limit. A playbook that works on one node takes its name in a variable, such as -e maintenance_node=n2; see the playbook's header.
      when: ansible_limit is defined
      run_once: true # noqa: run-once[task]
