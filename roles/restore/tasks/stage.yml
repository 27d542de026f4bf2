---
# A damaged backup or a missing WAL segment fails here, while the cluster is still serving.
- name: Restore the database beside the running one
  ansible.builtin.command:
    argv: "{{ [restore_command, 'stage'] + __restore_selection }}"
  register: __restore_stage
  changed_when: true

- name: Report the duration of the restore
  ansible.builtin.debug:
    msg: "Restored and recovered in {{ (__restore_stage.stdout | from_json).seconds }} s."

# Otherwise an operator's changes to the cluster configuration would be lost with the old cluster. After an interrupted restore etcd may have no
# configuration, so the copy from that run is kept.
- name: Save the Patroni cluster configuration
  ansible.builtin.shell:
    cmd: |
      set -e
      umask 077
      patronictl show-config {{ restore_scope | quote }} > {{ __restore_configuration }}.new
      test ! -s {{ __restore_configuration }}.new || mv {{ __restore_configuration }}.new {{ __restore_configuration }}
  changed_when: true
  when: not __restore_tenant and restore_patroni_url | length > 0
