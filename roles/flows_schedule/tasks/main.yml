---
- name: Validate the flow drift schedule
  ansible.builtin.import_tasks: validate.yml
  when: flows_schedule_enabled | bool

- name: Schedule the flow drift check with a systemd timer
  ansible.builtin.import_role:
    name: schedule
  vars:
    schedule_enabled: "{{ flows_schedule_enabled }}"
    schedule_name: "langflow-ha-flows-{{ flows_schedule_site }}"
    schedule_description: "Compare the flows of {{ flows_schedule_site }} with Git"
    schedule_calendar: "{{ flows_schedule_calendar }}"
    schedule_user: "{{ flows_schedule_user }}"
    # The directory that contains ansible.cfg.
    schedule_directory: "{{ flows_schedule_playbook | dirname | dirname }}"
    schedule_command: >-
      {{ [flows_schedule_command, '-i', flows_schedule_inventory, flows_schedule_playbook,
          '-e', {'flows_verb': 'drift', 'flows_repository': flows_schedule_repository} | to_json]
         + (['--vault-password-file', flows_schedule_vault_password_file] if flows_schedule_vault_password_file else []) }}
