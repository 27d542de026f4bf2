---
- name: Group the nodes to remove
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: [removal_leaving]
  loop: "{{ removal_nodes }}"
  changed_when: false
