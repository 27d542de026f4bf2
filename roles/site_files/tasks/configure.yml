---
- name: Write the S3 keys of the file replication
  ansible.builtin.copy:
    content: "{{ __site_files_keys_content | to_json }}\n"
    dest: "{{ __site_files_keys }}"
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ site_files_no_log }}"

- name: Write the configuration of the file replication
  ansible.builtin.template:
    src: site-files.json.j2
    dest: "{{ __site_files_config }}"
    owner: root
    group: root
    mode: "0644"
    validate: "{{ __site_files_command }} --config %s check-config"

- name: Write the units of the file replication
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    owner: root
    group: root
    mode: "0644"
  loop: [langflow-ha-site-files.service, langflow-ha-site-files.timer, "{{ __site_files_server }}"]
  register: __site_files_units
