---
- name: Write the overload receiver configuration
  ansible.builtin.template:
    src: overload.json.j2
    dest: "{{ overload_directory }}/overload.json"
    owner: "{{ overload_user }}"
    group: root
    mode: "0400"
    validate: "{{ overload_command | quote | replace('%', '%%') }} overload check --config %s"
  diff: false
  no_log: "{{ overload_no_log }}"
  when: not ansible_check_mode
  notify: Restart the overload receiver

- name: Write the overload receiver unit
  service_file:
    src: langflow-ha-overload.service.j2
    dest: /etc/systemd/system/langflow-ha-overload.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the overload receiver
