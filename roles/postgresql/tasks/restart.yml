---
# For a play with serial: 1. No member is restarted until the cluster can fail over.
- name: Wait until the PostgreSQL cluster is healthy
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode

- name: Switch over if this PostgreSQL member is the leader
  ansible.builtin.include_tasks: hand_over.yml

# The unit writes this file each time it starts.
- name: Read when Patroni started
  ansible.builtin.stat:
    path: /run/patroni/etcd.env
  register: __postgresql_started

- name: Read when the Patroni unit was changed
  ansible.builtin.stat:
    path: /etc/systemd/system/patroni.service.d/langflow-ha.conf
  register: __postgresql_written

# If only a PostgreSQL restart is pending, Patroni performs it and keeps running. In every other case Patroni
# itself is restarted, which also restarts PostgreSQL.
- name: Restart PostgreSQL under Patroni
  ansible.builtin.command:
    argv: [patronictl, -c, /etc/patroni/patronictl.yaml, restart, "{{ postgresql_scope }}", "{{ postgresql_node_name }}", --force]
  changed_when: true
  when:
    - not ansible_check_mode
    - not __postgresql_unit_is_newer
    - __postgresql_member.json.pending_restart | default(false)

- name: Restart Patroni
  systemd_unit:
    name: patroni.service
    state: restarted
    daemon_reload: true
  when: >-
    __postgresql_unit_is_newer or ansible_check_mode or not (__postgresql_member.json.pending_restart | default(false))

- name: Wait until the PostgreSQL cluster is healthy again
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode
