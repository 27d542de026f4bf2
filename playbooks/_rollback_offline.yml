---
# Offline rollback to the previous version. Restores the database if it was migrated. Imported by upgrade.yml and upgrade_undo.yml.
- name: "Rollback: switch to the previous version"
  hosts: upgrade_back
  become: true
  tasks:
    - name: Silence alerts for the planned downtime
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: silence, silenced: upgrade_stop}

    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop
      vars:
        langflow_keep_stopped: true

    # Done early, because a failed restore ends the run and LangFlow may be serving by then.
    - name: Undo the node's drain from the offline upgrade
      ansible.builtin.include_tasks: tasks/undrain.yml

    # A failed upgrade returns to the saved settings. An undo may come much later, so it uses the inventory's settings.
    - name: Switch to the previous LangFlow release
      ansible.builtin.include_role:
        name: langflow
        tasks_from: "{{ __upgrade_back_by | default('rollback') }}"
      vars:
        langflow_former_release: "{{ __upgrade_back_to }}"

- name: "Rollback: restore the database to the restore point"
  ansible.builtin.import_playbook: restore.yml
  vars:
    restore_what: database
    restore_type: name
    restore_target: "{{ __upgrade_way_back.point | default('') }}"
    restore_backup: "{{ __upgrade_way_back.backup | default('') }}"
    restore_confirm: "{{ confirm_site }}"
  when: groups['upgrade_restore'] is defined

- name: "Rollback: start LangFlow"
  hosts: upgrade_back
  become: true
  tasks:
    - name: Start LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: start

    - name: Restart the services that use LangFlow's Python environment
      ansible.builtin.include_role:
        name: upgrade
        tasks_from: settle

# Not serial: a node lost during its batch would end the run and leave the others drained.
- name: "Offline: return upgraded nodes to traffic and end the downtime"
  hosts: upgrade_stop:upgrade_back
  become: true
  tasks:
    - name: Return the LangFlow node to traffic
      ansible.builtin.include_tasks: tasks/undrain.yml
      when: inventory_hostname not in groups['upgrade_back'] | default([])

    # Any failure from here on must alert the operator.
    - name: Lift the silence for the planned downtime
      ansible.builtin.include_tasks: tasks/silence.yml
      vars: {silence: lift, silenced: upgrade_stop}
