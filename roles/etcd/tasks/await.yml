---
# Used after a restart or a reboot.
- name: Wait until all etcd members are healthy
  ansible.builtin.command:
    cmd: etcdctl endpoint health
  environment: "{{ __etcd_all_members_environment }}"
  register: __etcd_health
  changed_when: false
  until: __etcd_health.rc == 0
  retries: "{{ etcd_wait_seconds | int // 2 }}"
  delay: 2
