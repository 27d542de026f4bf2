---
# As each database's owner, like runs.yml. A standby answers too, which matters if the primary is lost.
- name: Read what has been revoked in the current databases
  ansible.builtin.command:
    argv: "{{ __restore_psql + ['--username=' ~ item.role, '--dbname=' ~ item.database] }}"
    stdin: "{{ 'read_access' | runtime_script }}"
  environment:
    PGCONNECT_TIMEOUT: "20"
  loop: "{{ __restore_chosen }}"
  register: __restore_read
  changed_when: false
  # A lost database is a reason to restore. The report then warns.
  failed_when: false
  no_log: "{{ restore_no_log }}"

- name: Read what an interrupted restore has left
  ansible.builtin.command:
    argv: [cat, "{{ __restore_access_file }}"]
  register: __restore_left
  changed_when: false
  failed_when: false
  no_log: "{{ restore_no_log }}"

- name: Combine the readings of all nodes
  ansible.builtin.set_fact:
    __restore_revoked: "{{ __restore_readings }}"
  no_log: "{{ restore_no_log }}"

# After the swap, this is the only copy, and another node may repeat the restore. A tenant's swap is the last step, so it needs none.
- name: Keep the readings until the restored databases have them
  ansible.builtin.copy:
    content: "{{ __restore_revoked | to_json }}"
    dest: "{{ __restore_access_file }}"
    mode: "0600"
  diff: false
  no_log: "{{ restore_no_log }}"
  when: not __restore_tenant
