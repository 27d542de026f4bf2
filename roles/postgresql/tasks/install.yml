---
- name: Validate the PostgreSQL settings
  ansible.builtin.assert:
    that: item.that
    fail_msg: "{{ item.message }}"
    quiet: true
  loop:
    - that: "{{ postgresql_members | selectattr('name', 'eq', postgresql_node_name) | map(attribute='address') | list == [postgresql_address] }}"
      message: >-
        postgresql_members does not list postgresql_node_name={{ postgresql_node_name }} with postgresql_address={{ postgresql_address }}
        exactly once: correct the list.
    - that: "{{ postgresql_patroni_ttl >= 20 }}"
      message: "postgresql_patroni_ttl={{ postgresql_patroni_ttl }} is below Patroni's minimum: use 20 or more."
    - that: "{{ postgresql_patroni_ttl >= postgresql_patroni_loop_wait + 2 * postgresql_patroni_retry_timeout }}"
      message: >-
        postgresql_patroni_ttl={{ postgresql_patroni_ttl }} is below postgresql_patroni_loop_wait + 2 * postgresql_patroni_retry_timeout
        = {{ postgresql_patroni_loop_wait + 2 * postgresql_patroni_retry_timeout }}: a leader could lose its lock while it retries. Raise the ttl.
    - that: "{{ postgresql_etcd_hosts | length > 0 }}"
      message: "postgresql_etcd_hosts is empty: list the etcd members as host:port."
  loop_control:
    label: "{{ item.message | truncate(40) }}"

- name: Create the directory for the defaults of new PostgreSQL clusters
  ansible.builtin.file:
    path: /etc/postgresql-common/createcluster.d
    state: directory
    owner: root
    group: root
    mode: "0755"
  register: __postgresql_defaults_directory

# Must precede the package, which would create and start a cluster "main" on the same port.
- name: Stop the PostgreSQL package from creating a default cluster
  ansible.builtin.copy:
    dest: /etc/postgresql-common/createcluster.d/langflow-ha.conf
    content: "create_main_cluster = false\n"
    owner: root
    group: root
    mode: "0644"
  # In check mode the directory above may not be there yet.
  when: not ansible_check_mode or __postgresql_defaults_directory is not changed

- name: Create the postgres user with the same UID as on the other members
  ansible.builtin.import_tasks: user.yml

- name: Install PostgreSQL and Patroni without starting the services
  ansible.builtin.apt:
    name: "{{ postgresql_packages }}"
    state: present
    install_recommends: false
    update_cache: true
    cache_valid_time: 3600
    policy_rc_d: 101
    lock_timeout: 600
  when: postgresql_packages is not subset(ansible_facts['packages'] | default({}))

- name: Check whether Patroni is installed
  ansible.builtin.stat:
    path: /usr/lib/systemd/system/patroni.service
  register: __postgresql_unit
  when: ansible_check_mode

- name: Check whether Patroni is already running
  ansible.builtin.command:
    cmd: systemctl status patroni.service
  register: __postgresql_active
  check_mode: false
  changed_when: false
  failed_when: false
