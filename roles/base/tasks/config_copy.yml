---
- name: Install the script and units that restore torn configuration files
  ansible.builtin.copy:
    src: "{{ item }}"
    dest: "{{ '/etc/systemd/system/' ~ item | basename if item is match('units/') else '/usr/local/sbin/langflow-ha-config-copy' }}"
    owner: root
    group: root
    mode: "{{ '0644' if item is match('units/') else '0755' }}"
  loop:
    - config_copy.py
    - units/langflow-ha-config-copy.service
    - units/langflow-ha-config-copy.timer
    - units/langflow-ha-config-restore.service
  register: __base_config_copy

- name: Start and enable the copy and the restore of configuration files
  systemd_unit:
    name: "{{ item }}"
    state: started
    enabled: true
    daemon_reload: "{{ __base_config_copy is changed }}"
  loop: [langflow-ha-config-copy.timer, langflow-ha-config-restore.service]
  when: not ansible_check_mode or __base_config_copy is not changed
