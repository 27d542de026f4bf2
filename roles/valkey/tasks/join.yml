---
# The Sentinels decide which member is master. A new cluster is bootstrapped only if no Sentinel answers and no member has state.
- name: Check whether this member has already joined the Valkey cluster
  ansible.builtin.stat:
    path: "{{ item }}"
  loop: ["{{ __valkey_runtime_file }}", "{{ __valkey_sentinel_file }}"]
  register: __valkey_joined

- name: Join the Valkey cluster
  ansible.builtin.include_tasks: settle.yml
  when: not (__valkey_joined.results | map(attribute='stat.exists') is all)
