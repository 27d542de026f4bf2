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

- name: Configure the cluster's host names
  ansible.builtin.import_tasks: names.yml
  when: base_hosts | length > 0

- name: Configure the CPU weight of SSH sessions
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

- name: Configure chrony's time servers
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
  notify: Reload chrony's time servers

- name: Remove time servers that are no longer in the inventory
  ansible.builtin.file:
    path: /etc/chrony/sources.d/site.sources
    state: absent
  when:
    - base_time_sync_enabled
    - base_ntp_servers | length == 0
  notify: Reload chrony's time servers
