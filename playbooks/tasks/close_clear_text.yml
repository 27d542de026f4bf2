---
# After an interrupted run and a reboot, HAProxy has the former ports from its saved states. A reload corrects them.
- name: Reload HAProxy before the ports without TLS close
  ansible.builtin.include_role:
    name: haproxy
    tasks_from: reload
  when: __is.balancer and not ansible_check_mode

- name: Close the way without TLS
  vars:
    __clear_text_open: false
    # The play before may have closed it.
    __pgbouncer_open: "{{ __pgbouncer }}"
  block:
    - name: Remove the ports without TLS from the firewall
      ansible.builtin.include_role:
        name: firewall

- name: Record that the node needs only the TLS ports
  ansible.builtin.include_role:
    name: tls
    tasks_from: exclusive
