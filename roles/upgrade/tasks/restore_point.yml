---
- name: Read the previous release from the record on an already upgraded node
  ansible.builtin.set_fact:
    __upgrade_back_to: "{{ __upgrade_record.release }}"
  when: >-
    not __upgrade_begins and __upgrade_from_version == upgrade_version
    and __upgrade_record.to | default('') == upgrade_version and __upgrade_record.release is defined

# Only when the upgrade starts, because a resumed run may find it half done. run_once is avoided, because its failure removes every node from the run,
# and LangFlow may already be stopped.
- name: Write a restore point
  ansible.builtin.include_tasks: write_point.yml
  when: __upgrade_begins and upgrade_backup_enabled and inventory_hostname == ansible_play_hosts_all | first

- name: Record the rollback information
  when: __upgrade_begins
  vars:
    __upgrade_point: "{{ hostvars[ansible_play_hosts_all | first].__upgrade_written | default({}) }}"
  block:
    - name: Check that a restore point was created
      ansible.builtin.assert:
        that: not upgrade_backup_enabled or __upgrade_point.point is defined
        fail_msg: "No database node wrote a restore point: none of {{ upgrade_databases | join(', ') }} is the primary now (langflow-ha status)."
        quiet: true

    - name: Build the upgrade record
      ansible.builtin.set_fact:
        __upgrade_record: >-
          {{ {'version': __upgrade_from_version, 'release': __upgrade_back_to, 'to': upgrade_version, 'schema': __upgrade_schema.stdout | split,
              'at': now(utc=true).isoformat(timespec='seconds') ~ '+00:00', 'former': __upgrade_former} | combine(__upgrade_point) }}

    - name: Write the upgrade record
      ansible.builtin.copy:
        content: "{{ __upgrade_record | to_nice_json }}\n"
        dest: "{{ __upgrade_record_file }}"
        owner: root
        group: root
        mode: "0644"
