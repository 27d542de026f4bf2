---
- name: Create the directory for the kit's PostgreSQL commands
  ansible.builtin.file:
    path: /usr/local/lib/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the Patroni helper scripts
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "/usr/local/lib/langflow-ha/{{ item }}"
    owner: root
    group: root
    mode: "0755"
  loop: [patroni-etcd-order, patroni-check-config, patroni-clock-step, patroni-repair-files, patroni-rewind, patroni-stuck-standby]

- name: Install the modules of Patroni's start script
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "/usr/local/lib/langflow-ha/{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: [patroni_drain.py, patroni_waits.py]
  notify: Mark PostgreSQL for a restart of Patroni

- name: Install Patroni's start script
  service_file:
    src: patroni
    dest: /usr/local/lib/langflow-ha/patroni
    owner: root
    group: root
    mode: "0755"
  notify: Mark PostgreSQL for a restart of Patroni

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
