---
# Drops a table and recovers it by point-in-time recovery (PITR), while a user who was disabled since stays so, and two users get back the files
# that they deleted or replaced since. Then runs a restore test of the latest backup.
- name: Drop a table and restore the database and the files
  hosts: localhost
  gather_facts: false
  # Command output is parsed here, so it must have no colour codes.
  environment:
    ANSIBLE_FORCE_COLOR: "0"
    ANSIBLE_NOCOLOR: "1"
  vars:
    project: "{{ lookup('ansible.builtin.env', 'MOLECULE_PROJECT_DIRECTORY') }}"
    lab: "molecule-{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_NAME') }}"
    inventory: "{{ project }}/.lab/{{ lab }}/inventory"
    primary: "{{ (cluster.stdout | from_json).summary.postgresql_primaries | first }}"
    on_primary: [docker, exec, --user=postgres, "lfha-{{ lab }}-{{ primary }}", psql, -d, langflow, -U, langflow, -v, ON_ERROR_STOP=1, -Atc]
    uploads: ["{{ ansible_playbook_python }}", "{{ project }}/molecule/shared/lib/lab_uploads.py", "{{ lab }}"]
  tasks:
    - name: Wait for the first backup of each kind
      ansible.builtin.command:
        argv: [langflow-ha, backup, list, --lab, "{{ lab }}"]
      register: listed
      changed_when: false
      until: listed.rc == 0
      retries: 12
      delay: 10

    - name: Find the primary
      ansible.builtin.command:
        argv: [langflow-ha, status, --lab, "{{ lab }}", --json]
      register: cluster
      changed_when: false

    - name: Note the time before the uploads
      ansible.builtin.set_fact:
        before_uploads: "{{ now().timestamp() }}"

    - name: Upload files as the first of two ordinary users
      ansible.builtin.command:
        argv: "{{ uploads + ['early'] }}"
      register: spare
      changed_when: true

    - name: Leave a row without its file
      ansible.builtin.command:
        argv: "{{ on_primary + [statement] }}"
      vars:
        statement: UPDATE file SET path = user_id || '/never-stored.txt' WHERE id = '{{ spare.stdout_lines | last }}'
      changed_when: true

    - name: Add a user
      ansible.builtin.command:
        argv: [langflow-ha, users, "{{ item }}", leaver, --lab, "{{ lab }}"]
      loop: [add, enable]
      changed_when: true

    - name: Wait until the timer has saved uploads
      ansible.builtin.command:
        argv: [langflow-ha, backup, list, --lab, "{{ lab }}", --json]
      register: saved
      changed_when: false
      until: >-
        saved.rc == 0 and (saved.stdout | from_json).backups | selectattr('kind', 'eq', 'uploads')
        | selectattr('at', 'gt', before_uploads | float) | list | length > 0
      retries: 30
      delay: 5

    - name: Upload a file as the second user, just before the target time
      ansible.builtin.command:
        argv: "{{ uploads + ['late'] }}"
      changed_when: true

    - name: Create and drop a test table
      ansible.builtin.command:
        argv: "{{ on_primary + [item] }}"
      loop:
        - CREATE TABLE IF NOT EXISTS dear AS SELECT generate_series(1, 1000) AS n
        - SELECT pg_sleep(2), 'moment=' || now()
        - SELECT pg_sleep(2)
        - DROP TABLE dear
      register: lost
      changed_when: true

    - name: Delete and replace the users' files
      ansible.builtin.command:
        argv: "{{ uploads + ['change'] }}"
      changed_when: true

    - name: Disable the user
      ansible.builtin.command:
        argv: [langflow-ha, users, disable, leaver, --lab, "{{ lab }}"]
      changed_when: true

    - name: Restore the database and the files to a time before the drop
      ansible.builtin.command:
        argv:
          - ansible-playbook
          - "--inventory={{ inventory }}"
          - "--extra-vars={{ {'restore_what': 'all', 'restore_type': 'time', 'restore_target': moment, 'restore_confirm': lab} | to_json }}"
          - "{{ project }}/playbooks/restore.yml"
      register: restored
      changed_when: true
      vars:
        # PostgreSQL writes +00 for an offset without minutes.
        moment: "{{ lost.results[1].stdout | regex_search('moment=(.*)', '\\1') | first | regex_replace('([+-]\\d\\d)$', '\\1:00') }}"

    - name: Count the rows of the restored table
      ansible.builtin.command:
        argv: "{{ on_primary + ['SELECT count(*) FROM dear'] }}"
      register: counted
      changed_when: false
      failed_when: counted.rc != 0 or '1000' not in counted.stdout_lines

    - name: Check that the restore named the row without its file, and none of the second user
      ansible.builtin.assert:
        that:
          - "'never-stored.txt' in restored.stdout"
          - restored.stdout is not search('User .{1,2}bob-[0-9a-f]{32}')

    - name: Delete the row without its file
      ansible.builtin.command:
        argv: "{{ on_primary + [statement] }}"
      vars:
        statement: DELETE FROM file WHERE id = '{{ spare.stdout_lines | last }}'
      changed_when: true

    - name: Check that both users have their files of the target time
      ansible.builtin.command:
        argv: "{{ uploads + ['check'] }}"
      changed_when: true

    - name: List the users
      ansible.builtin.command:
        argv: [langflow-ha, users, list, --lab, "{{ lab }}", --json]
      register: accounts
      changed_when: false

    - name: Check that the user stays disabled, and that the restore said so
      ansible.builtin.assert:
        that:
          - (accounts.stdout | from_json).users | rejectattr('active') | map(attribute='username') | select('eq', 'leaver') | list == ['leaver']
          - "'leaver' in restored.stdout and 'may be back' not in restored.stdout"

    - name: Run a restore test of the latest backup
      ansible.builtin.command:
        argv: [ansible-playbook, "--inventory={{ inventory }}", "{{ project }}/playbooks/verify_backup.yml"]
      changed_when: false
