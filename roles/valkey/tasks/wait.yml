---
- name: Wait until the Valkey server is master or a synchronized replica
  ansible.builtin.command:
    cmd: "{{ __valkey_local }} info replication"
  register: __valkey_info
  changed_when: false
  check_mode: false
  until:
    - __valkey_info.rc == 0
    - "'role:master' in __valkey_info.stdout or 'master_link_status:up' in __valkey_info.stdout"
  retries: 60
  delay: 1

- name: Wait until Sentinel sees a master and has a quorum
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} sentinel ckquorum {{ valkey_master_name }}"
  register: __valkey_ckquorum
  changed_when: false
  check_mode: false
  until:
    - __valkey_ckquorum.rc == 0
    - __valkey_ckquorum.stdout is match('OK')
  retries: 60
  delay: 1
