---
# In check mode on a new node, the unit does not exist yet.
- name: Check whether the oauth2-proxy unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-sso.service
  register: __oauth2_proxy_unit
  when: ansible_check_mode

- name: Start oauth2-proxy
  systemd_unit:
    name: langflow-ha-sso.service
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __oauth2_proxy_unit.stat.exists

# The process reads the trusted CAs only once.
- name: Check for a pending restart of oauth2-proxy
  ansible.builtin.import_role:
    name: unread
  vars:
    unread_files:
      - /etc/langflow-ha/sso.env
      - /etc/langflow-ha/sso.toml
      - /etc/ssl/certs/ca-certificates.crt
      - /etc/systemd/system/langflow-ha-sso.service
      - /usr/local/bin/oauth2-proxy
    unread_since: /run/systemd/units/invocation:langflow-ha-sso.service
    unread_notify: Restart oauth2-proxy

- name: Apply the oauth2-proxy configuration
  ansible.builtin.meta: flush_handlers

- name: Wait until oauth2-proxy has reached the provider
  ansible.builtin.wait_for:
    host: 127.0.0.1
    port: "{{ oauth2_proxy_port }}"
    timeout: 60
    msg: >-
      oauth2-proxy does not start. Check that this node reaches {{ oauth2_proxy_issuer_url }} and trusts its certificate
      (extra_ca_certificates). The reason is in `journalctl -u langflow-ha-sso`.
  when: not ansible_check_mode
