---
- name: Schedule the certificate renewal with a systemd timer
  ansible.builtin.import_role:
    name: schedule
  vars:
    schedule_enabled: "{{ certificate_schedule_enabled }}"
    schedule_name: "langflow-ha-certificates-{{ certificate_schedule_site }}"
    schedule_description: "Renew the certificates of {{ certificate_schedule_site }}"
    schedule_calendar: "{{ certificate_schedule_calendar }}"
    schedule_user: "{{ certificate_schedule_user }}"
    schedule_environment: "{{ certificate_schedule_environment }}"
    # The directory that contains ansible.cfg.
    schedule_directory: "{{ certificate_schedule_playbook | dirname | dirname }}"
    schedule_command: >-
      {{ [certificate_schedule_command, '-i', certificate_schedule_inventory, certificate_schedule_playbook]
         + (['--vault-password-file', certificate_schedule_vault_password_file] if certificate_schedule_vault_password_file else []) }}
