---
# An external load balancer sends everything to the active balancer, and many cannot connect a target to itself.
- name: Wait until the balancer is active or reaches the site through the external load balancer
  ansible.builtin.command:
    argv: ["{{ __verify_code }}", verify-route, "{{ verify_active_file }}", "{{ verify_url }}", "{{ verify_ca_file }}"]
  register: __verify_route
  changed_when: false
  until: __verify_route.rc == 0
  retries: "{{ verify_retries }}"
  delay: "{{ verify_delay_seconds }}"
  when: verify_active_file | length > 0

- name: Choose the URL at which the balancer checks the site
  ansible.builtin.set_fact:
    __verify_url: "{{ __verify_own_url if __verify_route.stdout | default('') == 'active' else verify_url }}"
