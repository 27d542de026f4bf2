---
- name: Read the Grafana package's checksum on the controller
  ansible.builtin.stat:
    path: "{{ grafana_package }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __grafana_package
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the Grafana package's checksum
  ansible.builtin.assert:
    that: __grafana_package.stat.checksum | default('missing') == grafana_package_sha256
    fail_msg: >-
      grafana: grafana_package ({{ grafana_package }}) has sha256 {{ __grafana_package.stat.checksum | default('(no such file)') }}, but
      grafana_package_sha256 says "{{ grafana_package_sha256 }}". Take the checksum from the package's download page, or leave grafana_package empty
      to deploy without Grafana.
    quiet: true

- name: Create the cache directory for the Grafana package
  ansible.builtin.file:
    path: /var/cache/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Copy the Grafana package to the node
  ansible.builtin.copy:
    src: "{{ grafana_package }}"
    dest: /var/cache/langflow-ha/grafana.deb
    owner: root
    group: root
    mode: "0644"

- name: Install the Grafana package
  ansible.builtin.apt:
    deb: /var/cache/langflow-ha/grafana.deb
    install_recommends: false
    lock_timeout: 600
  when: not ansible_check_mode

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Check whether Grafana is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/grafana-server.service
  register: __grafana_unit
