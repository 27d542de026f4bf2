---
- name: Find the units of the file replication
  ansible.builtin.find:
    paths: /etc/systemd/system
    patterns: ["langflow-ha-site-files*"]
  register: __site_files_leftover

# In reverse order, the timer comes first.
- name: Stop the units of the file replication
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: "{{ omit if item == 'langflow-ha-site-files.service' else false }}"
  loop: "{{ __site_files_leftover.files | map(attribute='path') | map('basename') | sort(reverse=true) }}"

- name: Remove the units, state and command of the file replication
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: >-
    {{ __site_files_leftover.files | map(attribute='path') | list
       + [__site_files_config, __site_files_keys, __site_files_state, __site_files_metrics, __site_files_command] }}

- name: Unload the units of the file replication
  ansible.builtin.systemd_service:
    daemon_reload: true
