---
# LangFlow's start tolerates a failed tenant. One that ran before the upgrade must run after it.
- name: Wait until the node's tenants are ready
  ansible.builtin.uri:
    url: "http://{{ upgrade_address }}:{{ item.port }}/health_check"
    use_proxy: false
    timeout: 10
  loop: "{{ upgrade_tenants | selectattr('name', 'in', __upgrade_running_tenants) | list }}"
  loop_control:
    label: "{{ item.name }}"
  register: __upgrade_tenant_health
  retries: "{{ upgrade_tenant_timeout | int // 5 }}"
  delay: 5
  until: __upgrade_tenant_health.status == 200
