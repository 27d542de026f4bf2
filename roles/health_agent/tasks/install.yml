---
# systemd keeps this link (a dangling one) while the unit is active.
- name: Check whether the health agent is already running
  ansible.builtin.stat:
    path: /run/systemd/units/invocation:langflow-ha-agent.service
  register: __health_agent_before

- name: Install Python
  ansible.builtin.apt:
    name: "{{ __health_agent_packages }}"
    state: present
    lock_timeout: 600
  vars:
    __health_agent_packages: [python3, openssl]
  when: __health_agent_packages is not subset(ansible_facts['packages'] | default({}))

- name: Create the langflow-ha group
  ansible.builtin.group:
    name: langflow-ha
    system: true

- name: Create the langflow-ha user
  ansible.builtin.user:
    name: langflow-ha
    group: langflow-ha
    system: true
    home: /var/lib/langflow-ha
    create_home: false
    shell: /usr/sbin/nologin

- name: Create the health agent's directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop:
    - /etc/langflow-ha
    - /opt/langflow-ha/bin

- name: Check whether the health agent's directories exist
  ansible.builtin.stat:
    path: /opt/langflow-ha/bin
  register: __health_agent_bin
  when: ansible_check_mode

- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Install the health agent's systemd helper scripts
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: /opt/langflow-ha/bin/{{ item }}
    owner: root
    group: root
    mode: "0755"
  loop:
    - agent-stopped
    - kill-requested
    - recycle-requested
  when: not ansible_check_mode or __health_agent_bin.stat.exists

- name: Install the langflow-ha command
  ansible.builtin.copy:
    src: langflow-ha
    dest: /usr/local/bin/langflow-ha
    owner: root
    group: root
    mode: "0755"
