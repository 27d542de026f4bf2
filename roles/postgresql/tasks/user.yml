---
# The package would take the next free UID, which can differ between nodes. A directory that members share, as for backups,
# identifies its owner only by UID.
- name: Read the node's user accounts
  ansible.builtin.getent:
    database: passwd

- name: Create the postgres user before installing the package
  ansible.builtin.user:
    name: postgres
    uid: "{{ [__postgresql_member_uids, postgresql_user_id | string] | flatten | reject('in', __postgresql_taken_uids) | first | default(omit) }}"
    system: true
    comment: PostgreSQL administrator
    home: /var/lib/postgresql
    create_home: false
    shell: /bin/bash
  vars:
    __postgresql_taken_uids: "{{ ansible_facts['getent_passwd'].values() | map(attribute=1) }}"
    __postgresql_member_uids: >-
      {{ ansible_play_hosts | map('extract', hostvars, ['ansible_facts', 'getent_passwd'])
         | selectattr('postgres', 'defined') | map(attribute='postgres.1') }}
  when: "'postgres' not in ansible_facts['getent_passwd']"
