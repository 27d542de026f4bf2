---
# Without the parameter __verify_nodes, only one flow is saved and run. That suits a node out of service, and a release of an earlier kit.
- name: Use LangFlow as the kit
  ansible.builtin.import_tasks: use.yml
  vars:
    __verify_as_kit: "{{ verify_kit_password | length > 0 }}"

- name: Set up the kit's LangFlow account
  ansible.builtin.include_tasks: account.yml
  when: __verify_outcome.refused | default(false)

- name: Check that LangFlow works
  ansible.builtin.assert:
    that: __verify_outcome.checked is defined
    fail_msg: "{{ __verify_outcome.failure | default('') }}"
    quiet: true

- name: Show the nodes on which LangFlow works
  ansible.builtin.debug:
    msg: "{{ __verify_outcome.checked }}"
  when: __verify_nodes | default([]) | length > 0
