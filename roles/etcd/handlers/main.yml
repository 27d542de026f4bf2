---
# A later play restarts the quorum members one at a time.
- name: Mark etcd for a restart
  ansible.builtin.group_by:
    key: restart_etcd
  changed_when: false
  when: __etcd_active.rc == 0
