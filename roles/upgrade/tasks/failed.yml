---
# A failed run_once task sends every node here, but only the node that ran it knows the reason.
- name: Record the upgrade failure
  when: ansible_failed_task is defined
  block:
    - name: Store the reason for the upgrade failure
      ansible.builtin.set_fact:
        __upgrade_why: "{{ __upgrade_reason }}"

    - name: Report the reason for the upgrade failure
      ansible.builtin.debug:
        msg: "{{ inventory_hostname }}: {{ __upgrade_reason }}"

    - name: Mark the node as failed for the following plays
      ansible.builtin.group_by:
        key: upgrade_failed
      changed_when: false
