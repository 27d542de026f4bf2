---
# Parameter: haproxy_server. This balancer sends the server no new requests. Requests in flight get haproxy_drain_seconds to finish and are then
# closed. Run it on every balancer. A balancer that is down, stopped or not yet deployed has no requests and is skipped.
- name: Drain HAProxy server {{ haproxy_server }}
  ansible.builtin.command:
    argv: [/usr/local/libexec/langflow-ha-haproxy, drain, "{{ haproxy_server }}", "{{ haproxy_drain_seconds }}"]
  register: __haproxy_drain
  changed_when: __haproxy_drain.rc == 0 and (__haproxy_drain.stdout | from_json).changed
  # 2: the command is not installed (it never exits with 2 itself). 3: HAProxy is not running.
  failed_when: __haproxy_drain.rc not in [0, 2, 3]
  ignore_unreachable: true
  # The plays set this to true, which ends the play on an unreachable host even if ignored. A failure still ends a play with serial: 1.
  any_errors_fatal: false
  # Each call writes the state of all servers.
  throttle: 1
  when: not ansible_check_mode

- name: Report closed sessions or a skipped balancer
  ansible.builtin.debug:
    msg: >-
      {{ __haproxy_drain.stderr if __haproxy_drain.rc | default(2) == 0
         else 'Skipped this balancer: ' ~ {2: 'HAProxy is not deployed there yet', 3: 'its HAProxy is stopped'}.get(__haproxy_drain.rc | default(0), 'it does not answer') }}
  when: not ansible_check_mode and (__haproxy_drain.rc | default(2) != 0 or __haproxy_drain.stderr | length > 0)
