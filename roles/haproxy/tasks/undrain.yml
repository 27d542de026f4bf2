---
# Parameter: haproxy_server. Health checks still decide whether the server gets requests. Balancers are skipped as in drain.yml.
- name: Undrain HAProxy server {{ haproxy_server }}
  ansible.builtin.command:
    argv: [/usr/local/libexec/langflow-ha-haproxy, undrain, "{{ haproxy_server }}"]
  register: __haproxy_undrain
  changed_when: __haproxy_undrain.rc == 0 and (__haproxy_undrain.stdout | from_json).changed
  failed_when: __haproxy_undrain.rc not in [0, 2, 3]
  ignore_unreachable: true
  any_errors_fatal: false
  throttle: 1
  when: not ansible_check_mode

# A drain persists across restarts and reboots of the balancer.
- name: Report the manual undrain step for a skipped balancer
  ansible.builtin.debug:
    msg: >-
      Skipped this balancer: {{ 'its HAProxy is stopped' if __haproxy_undrain.rc is defined else 'it does not answer' }}. If langflow-ha status
      shows {{ haproxy_server }} as drained when the balancer is back, run this on the balancer: /usr/local/libexec/langflow-ha-haproxy undrain
      {{ haproxy_server }}
  when: __haproxy_undrain.unreachable | default(false) or __haproxy_undrain.rc | default(0) == 3
