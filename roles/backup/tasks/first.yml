---
# A new site needs backups before the timers first fire. Runs after the restarts: if backups were enabled later, PostgreSQL archives WAL only after a
# restart, and pgBackRest refuses to back up until then.
- name: List the existing backups
  ansible.builtin.command:
    cmd: "{{ __backup_command }} list"
  register: __backup_report
  changed_when: false
  run_once: true
  when: not ansible_check_mode

- name: Check whether the database node is at a standby site
  ansible.builtin.stat:
    path: "{{ __backup_standby_marker }}"
    get_checksum: false
  register: __backup_marker
  when: backup_paired

# The timer does the same, but a promotion may come before its first run.
- name: Record that backups must resume after a promotion
  ansible.builtin.command:
    cmd: "{{ __backup_command }} resume"
  changed_when: false
  when: __backup_marker.stat.exists | default(false)

# The services do nothing except on the primary.
- name: Start the initial backups
  ansible.builtin.systemd_service:
    name: "{{ item.service }}"
    state: started
    no_block: true
  loop: "{{ __backup_wanted_jobs | selectattr('name', 'in', ['full', 'files', 'flows', 'config']) }}"
  loop_control:
    label: "{{ item.name }}"
  when:
    - not ansible_check_mode
    - not __backup_marker.stat.exists | default(false)
    - __backup_kind_of_job[item.name] in __backup_missing
  vars:
    # The job for files also saves a new tenant's, whose kind is files.NAME.
    __backup_missing: >-
      {{ (__backup_report.stdout | from_json).states | selectattr('newest', 'none') | map(attribute='kind') | map('split', '.') | map('first') }}

# The listing above has reported them as too old, as after an upgrade from a kit that saved files only daily. A pass corrects that report.
- name: Start the overdue backup of the uploads
  ansible.builtin.systemd_service:
    name: langflow-ha-backup-run@uploads.service
    state: started
    no_block: true
  when:
    - not ansible_check_mode
    - not __backup_marker.stat.exists | default(false)
    - (__backup_report.stdout | from_json).states | selectattr('kind', 'match', 'uploads') | rejectattr('newest', 'none') | rejectattr('young') | list | length > 0
