---
- name: Ask every member's Sentinel for the Valkey master
  ansible.builtin.command:
    cmd: >-
      {{ __valkey_ask }} -h {{ item.address }} -p {{ valkey_sentinel_tls_port }}
      sentinel get-master-addr-by-name {{ valkey_master_name }}
  loop: "{{ valkey_members }}"
  loop_control:
    label: "{{ item.name }}"
  register: __valkey_answers
  changed_when: false
  failed_when: false
  check_mode: false
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists

# The Sentinels' state files name the master even when all daemons are down.
- name: Read the master from each Sentinel's state file if no Sentinel answered
  ansible.builtin.command:
    cmd: "grep '^sentinel monitor {{ valkey_master_name }} ' {{ __valkey_sentinel_file }}"
  delegate_to: "{{ item.name | inventory_name(hostvars) }}"
  loop: "{{ valkey_members }}"
  loop_control:
    label: "{{ item.name }}"
  register: __valkey_memory
  changed_when: false
  failed_when: false
  check_mode: false
  ignore_unreachable: true
  when: __valkey_votes | length == 0
  vars:
    __valkey_votes: "{{ __valkey_answers.results | map(attribute='stdout_lines', default=[]) | select | map('first') }}"

- name: Refuse to bootstrap Valkey while a member may have existing data
  ansible.builtin.assert:
    that: >-
      __valkey_memory.results | selectattr('unreachable', 'defined') | selectattr('unreachable') | length == 0
      and __valkey_remembered | unique | length <= 1
    fail_msg: >-
      valkey: no Sentinel answers, and either some members of valkey_members could not be checked for data or they disagree about the master
      ({{ __valkey_remembered }}). Start the other members first, or remove the lost ones from the inventory.
    quiet: true
  when: __valkey_memory.results | rejectattr('skipped', 'defined') | length > 0
  vars:
    __valkey_remembered: "{{ __valkey_memory.results | map(attribute='stdout', default='') | select | map('split') | map(attribute=3) }}"

# Prefer the address that most Sentinels report, then the one in their state files. With neither, the first member bootstraps the cluster.
- name: Choose the Valkey master
  ansible.builtin.set_fact:
    __valkey_master: "{{ [__valkey_votes, __valkey_remembered, valkey_members[0].address] | flatten | first }}"
  vars:
    __valkey_replies: "{{ __valkey_answers.results | map(attribute='stdout_lines', default=[]) | select | map('first') }}"
    __valkey_votes: "{{ __valkey_replies | community.general.counter | dict2items | sort(attribute='value', reverse=true) | map(attribute='key') }}"
    __valkey_remembered: "{{ __valkey_memory.results | map(attribute='stdout', default='') | select | map('split') | map(attribute=3) }}"

- name: Create the Valkey server's state file if missing
  ansible.builtin.template:
    src: runtime.conf.j2
    dest: "{{ __valkey_runtime_file }}"
    owner: "{{ __valkey_user }}"
    group: "{{ __valkey_user }}"
    mode: "0640"
    force: false
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists

- name: Create Sentinel's state file if missing
  ansible.builtin.template:
    src: sentinel.conf.j2
    dest: "{{ __valkey_sentinel_file }}"
    owner: "{{ __valkey_user }}"
    group: "{{ __valkey_user }}"
    mode: "0640"
    force: false
  no_log: "{{ valkey_no_log }}"
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists
