---
- name: Create the directory for the kit's PostgreSQL commands
  ansible.builtin.file:
    path: /usr/local/lib/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the check of Patroni's configuration
  ansible.builtin.copy:
    src: patroni-check-config
    dest: /usr/local/lib/langflow-ha/patroni-check-config
    owner: root
    group: root
    mode: "0755"

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

# Patroni takes only a path.
- name: Install Patroni's pg_rewind
  ansible.builtin.copy:
    content: |
      #!/bin/sh
      exec /usr/local/bin/langflow-ha-node patroni-rewind "$@"
    dest: /usr/local/lib/langflow-ha/patroni-rewind
    owner: root
    group: root
    mode: "0755"

- name: Prepare the parent of a custom PostgreSQL data directory
  ansible.builtin.import_tasks: data_parent.yml
  when: __postgresql_elsewhere | length > 0

- name: Create Patroni's directory
  ansible.builtin.file:
    path: /etc/patroni
    state: directory
    owner: root
    group: postgres
    mode: "0750"

- name: Write Patroni's configuration
  ansible.builtin.template:
    src: config.yml.j2
    dest: /etc/patroni/config.yml
    owner: root
    group: postgres
    mode: "0640"
    validate: /usr/local/lib/langflow-ha/patroni-check-config %s
  diff: "{{ not postgresql_no_log }}"
  no_log: "{{ postgresql_no_log }}"

- name: Write Patroni's fallback list of etcd members
  ansible.builtin.copy:
    content: "{{ __postgresql_etcd_hosts | join('\n') }}\n"
    dest: /etc/patroni/etcd-members
    owner: root
    group: postgres
    mode: "0640"

- name: Write patronictl's configuration for root
  ansible.builtin.template:
    src: patronictl.yaml.j2
    dest: /etc/patroni/patronictl.yaml
    owner: root
    group: postgres
    mode: "0640"
  diff: "{{ not postgresql_no_log }}"
  no_log: "{{ postgresql_no_log }}"

- name: Create root's patronictl configuration directory
  ansible.builtin.file:
    path: /root/.config/patroni
    state: directory
    owner: root
    group: root
    mode: "0700"

- name: Link the patronictl configuration for root
  ansible.builtin.file:
    src: /etc/patroni/patronictl.yaml
    path: /root/.config/patroni/patronictl.yaml
    state: link

- name: Create the Patroni drop-in directory
  ansible.builtin.file:
    path: /etc/systemd/system/patroni.service.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the Patroni unit drop-in
  service_file:
    src: unit.conf.j2
    dest: /etc/systemd/system/patroni.service.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  notify: Mark PostgreSQL for a restart of Patroni
