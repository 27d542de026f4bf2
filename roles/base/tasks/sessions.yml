---
# Without pam_systemd, a session stays in ssh.service. With it, the session moves to user.slice.
- name: Create the drop-in directories for SSH sessions
  ansible.builtin.file:
    path: /etc/systemd/system/{{ item }}.d
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: [ssh.service, user.slice]

- name: Lower the CPU weight of SSH sessions and playbooks
  ansible.builtin.template:
    src: sessions.conf.j2
    dest: /etc/systemd/system/{{ item }}.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  loop: [ssh.service, user.slice]
  notify: Apply the CPU weight of login sessions
