---
- name: Hash the MinIO binary on the controller
  ansible.builtin.stat:
    path: "{{ minio_binary }}"
    checksum_algorithm: sha256
    get_mime: false
  register: __minio_controller_binary
  delegate_to: localhost
  connection: local
  become: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Verify the checksum of the MinIO binary
  ansible.builtin.assert:
    that: __minio_controller_binary.stat.checksum | default('missing') == minio_binary_sha256
    fail_msg: >-
      minio: minio_binary ({{ minio_binary }}) has sha256 {{ __minio_controller_binary.stat.checksum | default('(no such file)') }}, but
      minio_binary_sha256 is {{ minio_binary_sha256 }}. Build the bundle again, or correct the variable.
    quiet: true

- name: Create the minio user
  ansible.builtin.user:
    name: minio
    system: true
    home: /var/lib/minio
    create_home: false
    shell: /usr/sbin/nologin

- name: Install the MinIO client
  ansible.builtin.apt:
    name: "{{ __minio_packages }}"
    install_recommends: false
    cache_valid_time: 86400
    lock_timeout: 600
  vars:
    __minio_packages: [minio-client]
  when: __minio_packages is not subset(ansible_facts['packages'] | default({}))

- name: Install the MinIO binary
  ansible.builtin.copy:
    src: "{{ minio_binary }}"
    dest: "{{ __minio_binary_path }}"
    owner: root
    group: root
    mode: "0755"
    validate: "%s --version"
  notify: Mark for a restart

- name: Write the MinIO unit
  service_file:
    src: minio.service.j2
    dest: /etc/systemd/system/minio.service
    owner: root
    group: root
    mode: "0644"
  notify: Mark for a restart
