---
# For a play with serial: 1. No member is restarted while another is down.
- name: Wait until all other etcd members are healthy
  ansible.builtin.command:
    cmd: etcdctl endpoint health
  environment: "{{ __etcd_other_members_environment }}"
  register: __etcd_health
  changed_when: false
  until: __etcd_health.rc == 0
  retries: "{{ etcd_wait_seconds | int // 2 }}"
  delay: 2
  when:
    - etcd_members | length > 1
    - not ansible_check_mode

# On SIGTERM, a leader transfers leadership to another member.
- name: Restart etcd
  systemd_unit:
    name: etcd.service
    state: restarted
    daemon_reload: true

- name: Wait for the etcd cluster after the restart
  ansible.builtin.import_tasks: await.yml
  when: not ansible_check_mode
