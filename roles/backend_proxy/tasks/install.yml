---
- name: Check whether HAProxy is already installed
  ansible.builtin.stat:
    path: /usr/sbin/haproxy
  register: __backend_proxy_haproxy

# The package starts and enables haproxy.service with its default configuration. If another role installed the package, that role manages
# haproxy.service. Otherwise the service must stay off.
- name: Install HAProxy without starting haproxy.service
  when: not __backend_proxy_haproxy.stat.exists and not ansible_check_mode
  block:
    - name: Mask haproxy.service until the next boot
      ansible.builtin.file:
        src: /dev/null
        dest: /run/systemd/system/haproxy.service
        state: link
        owner: root
        group: root
        mode: "0777"
        force: true

    - name: Install HAProxy
      ansible.builtin.apt:
        name: haproxy
        install_recommends: false
        cache_valid_time: 86400
        lock_timeout: 600
  always:
    - name: Unmask haproxy.service
      ansible.builtin.file:
        path: /run/systemd/system/haproxy.service
        state: absent

- name: Disable haproxy.service until the haproxy role needs the unit
  systemd_unit:
    name: haproxy.service
    enabled: false
    daemon_reload: true
  when: not __backend_proxy_haproxy.stat.exists and not ansible_check_mode

- name: Report that HAProxy would be installed
  ansible.builtin.apt:
    name: haproxy
    install_recommends: false
    lock_timeout: 600
  when: ansible_check_mode and not __backend_proxy_haproxy.stat.exists

- name: Create the backend proxy's directory
  ansible.builtin.file:
    path: /etc/backend-proxy
    state: directory
    owner: root
    group: haproxy
    mode: "0750"
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Write the backend proxy's unit
  service_file:
    src: backend-proxy.service.j2
    dest: /etc/systemd/system/backend-proxy.service
    owner: root
    group: root
    mode: "0644"
  notify: Mark for a restart
