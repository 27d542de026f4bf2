---
# Parameter: __verify_as_kit. The caller judges __verify_outcome.
# The password is passed on stdin, because the arguments and environment of a remote command show in the process list.
- name: Log in to LangFlow, and save and run flows
  ansible.builtin.command:
    argv: ["{{ __verify_code }}", verify-day]
    stdin: "{{ __verify_settings | to_json }}"
  vars:
    __verify_settings:
      user: "{{ __verify_kit_name if __verify_as_kit else verify_superuser }}"
      password: "{{ (verify_kit_password if __verify_as_kit else verify_superuser_password) | string }}"
      flow: "{{ lookup('ansible.builtin.file', verify_flow_file) | from_json }}"
      site:
        url: "{{ verify_url }}"
        ca_file: "{{ '' if verify_url == __verify_own_url else verify_ca_file }}"
        retries: "{{ verify_retries | int }}"
        delay_s: "{{ verify_delay_seconds | int }}"
        balancer_socket: "{{ __verify_balancer_socket }}"
        nodes: "{{ __verify_nodes | default([]) }}"
  register: __verify_used
  changed_when: false
  failed_when: false
  no_log: "{{ verify_no_log }}"
