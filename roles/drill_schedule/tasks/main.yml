---
- name: Validate the drill schedule
  ansible.builtin.import_tasks: validate.yml

# The condition skips a late start (after a suspend, or by hand) that is outside the window or could not finish within it.
# It also skips a standby site, which is known only at run time.
- name: Schedule the drill with a systemd timer
  ansible.builtin.import_role:
    name: schedule
  vars:
    schedule_enabled: "{{ drill_schedule_enabled }}"
    schedule_name: "langflow-ha-drill-{{ drill_schedule_site }}"
    schedule_description: "LangFlow HA drill of {{ drill_schedule_site }}"
    schedule_calendar: "{{ drill_schedule_calendar }}"
    schedule_random_delay_minutes: "{{ drill_schedule_random_delay_minutes }}"
    schedule_limit_minutes: "{{ drill_schedule_limit_minutes }}"
    schedule_user: "{{ drill_schedule_user }}"
    schedule_environment: "{{ drill_schedule_environment }}"
    schedule_condition: >-
      {{ [drill_schedule_command, 'drill', 'window', '--calendar', drill_schedule_calendar,
          '--minutes', drill_schedule_window_minutes, '--needs', drill_schedule_limit_minutes]
         + (['--skip-standby', drill_schedule_inventory]
            + (['--vault-password-file', drill_schedule_vault_password_file] if drill_schedule_vault_password_file else [])
            if drill_schedule_paired else []) }}
    schedule_command: >-
      {{ [drill_schedule_command, 'drill', 'run', '--inventory', drill_schedule_inventory, '--drill', drill_schedule_drill,
          '--repeat', drill_schedule_repeat, '--yes-production', drill_schedule_vip]
         + (['--vault-password-file', drill_schedule_vault_password_file] if drill_schedule_vault_password_file else [])
         + (['--textfile', drill_schedule_textfile_directory] if drill_schedule_textfile_directory else []) }}
