---
- name: Validate the backend proxy's address and Valkey password
  ansible.builtin.assert:
    that:
      - backend_proxy_address | length > 0
      - >-
        backend_proxy_valkey_members | length == 0
        or backend_proxy_valkey_password is match('^[A-Za-z0-9._~-]{16,}$')
    fail_msg: >-
      backend_proxy: backend_proxy_address ('{{ backend_proxy_address }}') must be this node's address. backend_proxy_valkey_password must have 16
      or more characters, using only letters, digits and ._~- (it is written into haproxy.cfg).
    quiet: true
