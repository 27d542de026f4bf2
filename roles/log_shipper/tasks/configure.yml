---
- name: Create the journald drop-in directory
  ansible.builtin.file:
    path: /etc/systemd/journald.conf.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Make the journal persistent
  ansible.builtin.template:
    src: journald.conf.j2
    dest: /etc/systemd/journald.conf.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  notify: Apply the settings of the journal

- name: Write the log shipper configuration
  ansible.builtin.template:
    src: ship.json.j2
    dest: /etc/langflow-ha/ship.json
    owner: root
    group: root
    mode: "0644"
    validate: >-
      /usr/bin/env PYTHONPATH={{ log_shipper_code }} /usr/bin/python3 -m langflow_ha.ship --check-config --config %s
  when: not ansible_check_mode or __log_shipper_code.stat.exists
  notify: Restart the log shipper

- name: Write the log shipper unit
  ansible.builtin.template:
    src: langflow-ha-ship.service.j2
    dest: /etc/systemd/system/langflow-ha-ship.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the log shipper
