---
# For a play after every client has stopped using the restricted user, because this closes its connections.
- name: Look for the restricted Valkey user
  ansible.builtin.stat:
    path: "{{ __valkey_users_file }}"
    get_checksum: false
  register: __valkey_users

- name: Remove the restricted Valkey user
  when: __valkey_users.stat.exists
  block:
    - name: Delete the restricted user from the Valkey server and its file
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} -e {{ item }}"
      loop: ["acl deluser {{ __valkey_client }}", config rewrite]
      changed_when: true

    - name: Delete the definition of the restricted Valkey user
      ansible.builtin.file:
        path: "{{ __valkey_users_file }}"
        state: absent
