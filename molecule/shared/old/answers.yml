---
- name: Wait for the old instance's health check
  ansible.builtin.uri:
    url: http://127.0.0.1:7900/health_check
    timeout: 5
  register: health
  until: health.status == 200
  retries: 60
  delay: 5
