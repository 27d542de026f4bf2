---
# For a play with serial: 1. Nobody is restarted while another member is missing.
- name: Wait until the cluster is whole
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode

- name: Hand over, where this member leads
  ansible.builtin.include_tasks: hand_over.yml

# The unit writes this file each time it starts.
- name: Read when Patroni started
  ansible.builtin.stat:
    path: /run/patroni/etcd.env
  register: __postgresql_started

- name: Read when the unit was changed
  ansible.builtin.stat:
    path: /etc/systemd/system/patroni.service.d/langflow-ha.conf
  register: __postgresql_dropin

# When only PostgreSQL's own restart is pending, Patroni does it and keeps running. Anything else means that Patroni must
# start anew, and it takes PostgreSQL with it.
- name: Restart PostgreSQL under Patroni
  ansible.builtin.command:
    argv: [patronictl, -c, /etc/patroni/patronictl.yaml, restart, "{{ postgresql_scope }}", "{{ postgresql_node_name }}", --force]
  changed_when: true
  when:
    - not ansible_check_mode
    - not __postgresql_unit_is_newer
    - __postgresql_member.json.pending_restart | default(false)

- name: Restart Patroni
  systemd_service:
    name: patroni.service
    state: restarted
    daemon_reload: true
  when: >-
    __postgresql_unit_is_newer or ansible_check_mode or not (__postgresql_member.json.pending_restart | default(false))

- name: Wait until the cluster is whole again
  ansible.builtin.include_tasks: wait.yml
  when: not ansible_check_mode
