---
- name: Install the PostgreSQL client
  ansible.builtin.apt:
    name: postgresql-client
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  when: "'postgresql-client' not in ansible_facts['packages'] | default({})"

# Each check and each connection reads these files again, so a change needs no reload.
- name: Configure the access to the external database
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode
  block:
    - name: Write the external database's CA and address
      ansible.builtin.copy:
        content: "{{ item.text | trim }}\n"
        dest: "{{ item.dest }}"
        owner: root
        group: root
        mode: "0644"
      loop:
        - dest: "{{ backend_proxy_external_database.ca_file }}"
          text: "{{ backend_proxy_external_database.authorities }}"
        - dest: "{{ __backend_proxy_address_file }}"
          text: "{{ __backend_proxy_database_address }}"
      loop_control:
        label: "{{ item.dest }}"

    - name: Write the external database's login
      ansible.builtin.template:
        src: database.conf.j2
        dest: "{{ backend_proxy_external_database.service_file }}"
        owner: root
        group: haproxy
        mode: "0640"
      no_log: "{{ backend_proxy_no_log }}"

    # HAProxy takes only a path.
    - name: Install the check that follows the external primary
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          exec /usr/local/bin/langflow-ha-node follow-primary "$@"
        dest: /etc/backend-proxy/follow-primary
        owner: root
        group: haproxy
        mode: "0750"
