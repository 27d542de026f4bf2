---
# Deploys the NFS parts of a site on virtual machines, whose own kernels provide the NFS client and server.
# A stub (stand_in.py) replaces LangFlow, which would take minutes to start. There is no firewall, because Debian's user-mode Linux
# lacks the nftables family inet. No facts are gathered: the roles need none, and gathering takes a minute on these machines.
- name: Deploy the NFS server
  hosts: nfs_server
  gather_facts: false
  become: true
  roles:
    - role: nfs_server

- name: Install the LangFlow stub
  hosts: langflow
  gather_facts: false
  become: true
  tasks:
    - name: Create the langflow group
      ansible.builtin.group:
        name: langflow
        gid: "{{ langflow_user_id }}"
        system: true

    - name: Create the langflow user
      ansible.builtin.user:
        name: langflow
        uid: "{{ langflow_user_id }}"
        group: langflow
        system: true
        home: /var/lib/langflow
        shell: /usr/sbin/nologin

    - name: Install the stub program
      ansible.builtin.copy:
        src: stand_in.py
        dest: /usr/local/lib/stand_in.py
        owner: root
        group: root
        mode: "0755"

    - name: Write the stub's systemd unit
      ansible.builtin.template:
        src: langflow.service.j2
        dest: /etc/systemd/system/langflow.service
        owner: root
        group: root
        mode: "0644"
      register: unit

    - name: Enable the stub service
      ansible.builtin.systemd_service:
        name: langflow.service
        enabled: true
        daemon_reload: "{{ unit is changed }}"

- name: Mount the NFS share
  hosts: langflow
  gather_facts: false
  become: true
  roles:
    - role: nfs_mount

- name: Start the LangFlow stub
  hosts: langflow
  gather_facts: false
  become: true
  tasks:
    - name: Start the stub service
      ansible.builtin.systemd_service:
        name: langflow.service
        state: started

- name: Deploy the health agents
  hosts: cluster
  gather_facts: false
  become: true
  roles:
    - role: health_agent

- name: Install the file copy tool for backups
  hosts: langflow
  gather_facts: false
  become: true
  tasks:
    - name: Install rclone
      ansible.builtin.apt:
        name: rclone
        state: present
        install_recommends: false
        cache_valid_time: 86400
