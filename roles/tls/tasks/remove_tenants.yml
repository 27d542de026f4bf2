---
- name: Delete the certificate file of each removed tenant
  ansible.builtin.file:
    path: "{{ tls_directory }}/tenants/{{ item }}.pem"
    state: absent
  loop: "{{ tls_removed_tenants }}"
