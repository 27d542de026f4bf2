---
- name: Create the operators' accounts
  ansible.builtin.user:
    name: "{{ item.name }}"
    shell: /bin/bash
    groups: sudo
    append: true
  loop: "{{ base_operators }}"
  loop_control:
    label: "{{ item.name }}"

- name: Install the operators' keys
  ansible.posix.authorized_key:
    user: "{{ item.name }}"
    key: "{{ item.authorized_key }}"
  loop: "{{ base_operators }}"
  loop_control:
    label: "{{ item.name }}"
  when: not ansible_check_mode

- name: Import the names of the nodes
  ansible.builtin.import_tasks: names.yml
  when: base_hosts | length > 0

- name: Import the share of logins
  ansible.builtin.import_tasks: sessions.yml

- name: Set the kernel parameters
  ansible.posix.sysctl:
    name: "{{ item.key }}"
    value: "{{ item.value }}"
    sysctl_file: /etc/sysctl.d/60-langflow-ha.conf
    sysctl_set: true
    state: present
    reload: false
  loop: "{{ base_sysctl | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Name the time servers
  ansible.builtin.copy:
    dest: /etc/chrony/sources.d/site.sources
    content: |
      {% for server in base_ntp_servers %}
      server {{ server }} iburst
      {% endfor %}
    owner: root
    group: root
    mode: "0644"
  when:
    - base_time_sync_enabled
    - base_ntp_servers | length > 0
  notify: Reread the time servers

- name: Forget those that the inventory no longer has
  ansible.builtin.file:
    path: /etc/chrony/sources.d/site.sources
    state: absent
  when:
    - base_time_sync_enabled
    - base_ntp_servers | length == 0
  notify: Reread the time servers
