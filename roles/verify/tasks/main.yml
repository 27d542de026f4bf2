---
# In check mode the nodes may not be deployed yet.
- name: Find the balancer's route to the site
  ansible.builtin.import_tasks: route.yml
  when: not ansible_check_mode

- name: Check LangFlow's health through the VIP
  ansible.builtin.import_tasks: answers.yml
  module_defaults:
    ansible.builtin.uri:
      validate_certs: "{{ verify_url != __verify_own_url }}"
  vars:
    verify_url: "{{ __verify_url }}"
  when: not ansible_check_mode

- name: Check the VIP owner
  ansible.builtin.import_tasks: owner.yml
  when: not ansible_check_mode

# The owner does this, because its HAProxy knows which nodes serve. Behind an external load balancer, a former owner may also still be
# a target, and cannot reach itself.
- name: Use LangFlow through the VIP
  ansible.builtin.import_tasks: flow.yml
  run_once: true
  delegate_to: "{{ __verify_runner }}"
  vars:
    verify_url: "{{ hostvars[__verify_runner].__verify_url }}"
    __verify_nodes: "{{ verify_nodes }}"
  when: not ansible_check_mode
