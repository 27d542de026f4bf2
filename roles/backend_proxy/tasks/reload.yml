---
- name: Give the backend proxy the node's certificate
  ansible.builtin.import_tasks: certificate.yml

- name: Reload the backend proxy's certificate
  ansible.builtin.systemd_service:
    name: backend-proxy.service
    state: reloaded
