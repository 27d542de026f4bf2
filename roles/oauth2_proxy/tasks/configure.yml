---
- name: Write the oauth2-proxy configuration
  service_file:
    src: sso.toml.j2
    dest: /etc/langflow-ha/sso.toml
    owner: root
    group: "{{ omit if ansible_check_mode and __oauth2_proxy_group is changed else 'langflow-ha-sso' }}"
    mode: "0640"
    validate: /usr/local/bin/oauth2-proxy --config-test --config %s
  no_log: "{{ oauth2_proxy_no_log }}"
  notify: Restart oauth2-proxy

- name: Write the outbound proxy settings of oauth2-proxy
  service_file:
    src: sso.env.j2
    dest: /etc/langflow-ha/sso.env
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ oauth2_proxy_no_log }}"
  notify: Restart oauth2-proxy

- name: Write the oauth2-proxy unit
  service_file:
    src: langflow-ha-sso.service.j2
    dest: /etc/systemd/system/langflow-ha-sso.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart oauth2-proxy
