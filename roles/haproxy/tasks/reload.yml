---
# A new process loads the current files and takes over the sockets. The old one finishes its requests.
- name: Reload haproxy
  ansible.builtin.systemd_service:
    name: haproxy.service
    state: reloaded
