---
- name: Install the TLS prerequisites
  ansible.builtin.import_tasks: install.yml

- name: Issue the node certificate
  ansible.builtin.import_tasks: configure.yml
  when: not ansible_check_mode or __tls_library.stat.exists

- name: Check whether the CA certificate is newer than the trust store
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files: ["{{ tls_directory }}/ca.crt", /usr/local/share/ca-certificates/langflow-ha-site.crt]
    unread_since: /etc/ssl/certs/ca-certificates.crt
    unread_notify: Trust the certificate authority

- name: Configure the edge certificate
  ansible.builtin.import_tasks: edge.yml
  when:
    - tls_edge_enabled
    - not ansible_check_mode or __tls_library.stat.exists

- name: Configure the tenants' certificates
  ansible.builtin.include_tasks: tenant.yml
  loop: "{{ tls_tenants if tls_edge_enabled and (not ansible_check_mode or __tls_library.stat.exists) else [] }}"
  loop_control:
    loop_var: __tls_tenant
    label: "{{ __tls_tenant.name }}"

- name: Delete the certificates and keys of removed tenants
  ansible.builtin.import_tasks: remove_tenants.yml

- name: Mark the node if a certificate reload is pending
  ansible.builtin.import_tasks: mark.yml
