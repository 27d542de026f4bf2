---
# Without pam_systemd a login stays in the SSH server's unit; with it, it moves to the users' slice.
- name: Create the directories for the share of logins
  ansible.builtin.file:
    path: /etc/systemd/system/{{ item }}.d
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: [ssh.service, user.slice]

- name: Let playbooks and logins give way to what serves
  ansible.builtin.template:
    src: sessions.conf.j2
    dest: /etc/systemd/system/{{ item }}.d/langflow-ha.conf
    owner: root
    group: root
    mode: "0644"
  loop: [ssh.service, user.slice]
  notify: Reread the share of logins
