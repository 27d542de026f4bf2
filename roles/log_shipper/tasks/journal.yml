---
- name: Create the journald drop-in directory
  ansible.builtin.file:
    path: /etc/systemd/journald.conf.d
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Make the journal persistent
  service_file:
    src: journald.conf.j2
    dest: /etc/systemd/journald.conf.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  notify: Apply the settings of the journal
