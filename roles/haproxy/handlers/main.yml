---
# The new process takes over the listening sockets and the server states, and the old one finishes its requests. No request is lost.
- name: Reload haproxy
  ansible.builtin.systemd_service:
    name: haproxy.service
    state: reloaded
  when: __haproxy_was.rc == 0

# A daemon that was just started has read the new unit already.
- name: Mark haproxy for a restart
  ansible.builtin.group_by:
    key: restart_haproxy
  changed_when: false
  when: __haproxy_was.rc == 0
