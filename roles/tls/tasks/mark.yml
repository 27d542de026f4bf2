---
- name: Check whether a certificate reload is pending
  ansible.builtin.stat:
    path: "{{ __tls_renewed_file }}"
  register: __tls_renewed

- name: Mark a node with a renewed certificate
  ansible.builtin.group_by:
    key: "{{ item }}"
  loop: "{{ tls_renewal_marks }}"
  changed_when: false
  when: __tls_renewed.stat.exists
