---
- name: Reset Sentinel
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} sentinel reset {{ valkey_master_name }}"
  changed_when: true

# Sentinels announce themselves every 2 s, and the master's replicas are discovered every 10 s.
- name: Wait until Sentinel has rediscovered the live Sentinels
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} --json sentinel sentinels {{ valkey_master_name }}"
  register: __valkey_found
  changed_when: false
  until:
    - __valkey_found.rc == 0
    - __valkey_alive | difference(__valkey_found.stdout | from_json | map(attribute='ip')) | length == 0
  retries: 30
  delay: 1

- name: Wait until Sentinel knows a replica to promote
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} --json sentinel replicas {{ valkey_master_name }}"
  register: __valkey_found
  changed_when: false
  until:
    - __valkey_found.rc == 0
    - __valkey_found.stdout | from_json | length > 0 or valkey_members | length == 1
  retries: 30
  delay: 1

- name: Wait until Sentinel has a quorum
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} sentinel ckquorum {{ valkey_master_name }}"
  register: __valkey_ckquorum
  changed_when: false
  until:
    - __valkey_ckquorum.rc == 0
    - __valkey_ckquorum.stdout is match('OK')
  retries: 30
  delay: 1
