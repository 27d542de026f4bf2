---
- name: Read the owner of the pgBackRest repository
  ansible.builtin.stat:
    path: "{{ backup_target_directory }}/pgbackrest"
    follow: true
  register: __backup_shared_directory

- name: Check that the postgres UID matches the repository's owner
  ansible.builtin.assert:
    that: __backup_shared_directory.stat.uid in [0, ansible_facts['getent_passwd']['postgres'][1] | int]
    fail_msg: >-
      {{ backup_target_directory }}/pgbackrest belongs to UID {{ __backup_shared_directory.stat.uid }}, but postgres has UID
      {{ ansible_facts['getent_passwd']['postgres'][1] }} on {{ inventory_hostname }}. As the primary, this node could not archive WAL. Give
      postgres the same UID on all database nodes: docs/backup.md#one-uid-for-postgres
    quiet: true
  when: __backup_shared_directory.stat.exists

# Sets no group, because the GID may differ between nodes.
- name: Create the directories in the backup target
  ansible.builtin.file:
    path: "{{ backup_target_directory }}/{{ item.name }}"
    state: directory
    owner: "{{ item.owner }}"
    mode: "0750"
  loop:
    - {name: pgbackrest, owner: postgres}
    - {name: restic, owner: root}
  loop_control:
    label: "{{ item.name }}"
