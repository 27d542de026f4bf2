---
# Parameter: haproxy_server. Fails if a drain of the server would empty its pool. Balancers are skipped as in drain.yml.
- name: Ask HAProxy whether the pool can spare server {{ haproxy_server }}
  ansible.builtin.command:
    # The server that was restarted before this one may still have to pass its health checks.
    argv: [/usr/local/libexec/langflow-ha-haproxy, spare, "{{ haproxy_server }}", "30"]
  register: __haproxy_spare
  changed_when: false
  failed_when: false
  ignore_unreachable: true
  any_errors_fatal: false
  when: haproxy_keep_pools | bool and not ansible_check_mode

- name: Require another ready server in the pool of {{ haproxy_server }}
  ansible.builtin.assert:
    that: __haproxy_spare.rc | default(0) != 1
    fail_msg: >-
      {{ __haproxy_spare.stderr | default('') }}. It was not drained. Return another member to service (see langflow-ha status), or accept the
      outage with -e haproxy_keep_pools=false
    quiet: true
