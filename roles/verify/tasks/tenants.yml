---
# A tenant's host name may not resolve on the nodes, so only the Host header names it.
- name: Wait for each tenant behind the virtual IP
  ansible.builtin.uri:
    url: "{{ verify_url }}/health_check"
    headers:
      Host: "{{ item }}"
    ca_path: "{{ verify_ca_file }}"
    timeout: 10
  loop: "{{ verify_tenant_hosts }}"
  register: __verify_tenant
  until: __verify_tenant.status == 200
  retries: "{{ verify_retries }}"
  delay: "{{ verify_delay_seconds }}"
