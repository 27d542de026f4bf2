---
# Installing chrony removes the node's present time daemon, and its servers may be the only ones that the node can reach.
- name: Read the node's present time servers
  ansible.builtin.script: time-servers
  register: __base_time_servers
  changed_when: false
  check_mode: false

- name: Create chrony's directory of time sources
  ansible.builtin.file:
    path: /etc/chrony/sources.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Keep the node's time servers for chrony
  ansible.builtin.copy:
    content: "{{ __base_time_servers.stdout_lines | join('\n') }}\n"
    dest: /etc/chrony/sources.d/previous.sources
    owner: root
    group: root
    mode: "0644"
  when: __base_time_servers.stdout | trim | length > 0
