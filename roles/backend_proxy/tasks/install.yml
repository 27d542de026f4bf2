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

- name: Create the backend proxy's directories
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: directory
    owner: root
    group: "{{ item.group }}"
    mode: "{{ item.mode }}"
  loop:
    - {path: /etc/backend-proxy, group: haproxy, mode: "0750"}
    - {path: /usr/local/libexec, group: root, mode: "0755"}
  loop_control:
    label: "{{ item.path }}"
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode

- name: Install the script that preserves server states across reloads
  ansible.builtin.copy:
    src: save-server-state.py
    dest: /usr/local/libexec/backend-proxy-save-state
    owner: root
    group: root
    mode: "0755"
  when: __backend_proxy_haproxy.stat.exists or not ansible_check_mode

- name: Write the backend proxy's unit
  service_file:
    src: backend-proxy.service.j2
    dest: /etc/systemd/system/backend-proxy.service
    owner: root
    group: root
    mode: "0644"
  notify: Mark for a restart
