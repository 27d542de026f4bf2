---
- name: Check whether PgBouncer is installed
  ansible.builtin.stat:
    path: /usr/sbin/pgbouncer
    get_checksum: false
  register: __pgbouncer_program

- name: Install PgBouncer without its packaged service
  when: not __pgbouncer_program.stat.exists
  block:
    - name: Create the drop-in directory of the packaged PgBouncer service
      ansible.builtin.file:
        path: /etc/systemd/system/pgbouncer.service.d
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Keep the packaged PgBouncer service from starting
      ansible.builtin.copy:
        content: |
          # The kit installed PgBouncer for langflow-ha-pooler.service. The packaged service would take the backend proxy's port.
          [Unit]
          ConditionPathExists=/nonexistent/pgbouncer
        dest: /etc/systemd/system/pgbouncer.service.d/langflow-ha.conf
        owner: root
        group: root
        mode: "0644"

    - name: Install the PgBouncer package
      ansible.builtin.apt:
        name: [pgbouncer]
        install_recommends: false
        cache_valid_time: 86400
        policy_rc_d: 101
        lock_timeout: 600

# Not postgres, which logs in over the socket as the superuser.
- name: Create the PgBouncer user
  ansible.builtin.user:
    name: "{{ pgbouncer_user }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
