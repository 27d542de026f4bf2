---
# For a play with serial 1. Sentinel never drops a member by itself, so a removed member still counts towards the majority. A member that lost its
# disk returns at the same address with a new ID, and Valkey 8.1 replaces the old entry.
- name: List the replicas and Sentinels that Sentinel knows
  ansible.builtin.command:
    cmd: "{{ __valkey_local_sentinel }} --json sentinel {{ item }} {{ valkey_master_name }}"
  loop: [replicas, sentinels]
  register: __valkey_known
  changed_when: false
  check_mode: false
  # Nothing is there yet before the first installation.
  failed_when: __valkey_known.rc != 0 and not ansible_check_mode

- name: Remove departed members from Sentinel
  ansible.builtin.include_tasks: reset_sentinel.yml
  when:
    - not ansible_check_mode
    - __valkey_strangers | length > 0 or __valkey_others | length >= valkey_members | length
  vars:
    __valkey_others: "{{ __valkey_known.results[1].stdout | from_json }}"
    __valkey_strangers: >-
      {{ __valkey_known.results | map(attribute='stdout') | map('from_json') | flatten | map(attribute='ip')
         | difference(valkey_members | map(attribute='address')) }}
    __valkey_alive: >-
      {{ __valkey_others | rejectattr('flags', 'search', 's_down|disconnected') | map(attribute='ip')
         | intersect(valkey_members | map(attribute='address')) }}
