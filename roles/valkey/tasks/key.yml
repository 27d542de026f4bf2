---
- name: Copy the node's key for Valkey and Sentinel
  ansible.builtin.copy:
    src: "{{ valkey_tls_directory }}/node.key"
    remote_src: true
    dest: "{{ __valkey_key_file }}"
    owner: root
    group: "{{ __valkey_user }}"
    mode: "0640"
  diff: false
