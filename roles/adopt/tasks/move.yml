---
- name: Move the old instance's data to the cluster
  block:
    - name: Record the start of the downtime
      ansible.builtin.set_fact:
        __adopt_stop_time: "{{ now(utc=true).timestamp() }}"

    - name: Stop the old instance
      ansible.builtin.command:
        argv: "{{ adopt_source_stop }}"
      delegate_to: "{{ adopt_source_host }}"
      changed_when: true
      when: adopt_source_stop | length > 0

    - name: Copy the changes made since the first copy
      ansible.builtin.include_tasks: copy.yml
      vars:
        __adopt_changed_since: "{{ __adopt_first_look }}"
        __adopt_stopped: true

    - name: Validate the final copy and migrate an older schema
      ansible.builtin.include_tasks: compare.yml

    - name: Convert the final copy to PostgreSQL
      ansible.builtin.include_tasks: convert.yml
      when: not __adopt_from_postgresql

    - name: Copy the files to the cluster's storage
      ansible.builtin.include_tasks: files.yml
      vars:
        __adopt_environment: "{{ __adopt_at_source + __adopt_at_target }}"
        __adopt_dry_run: false

    - name: Run LangFlow's integrity check on the new database
      ansible.builtin.command:
        argv: "{{ [__adopt_admin] + __adopt_at_target + ['check-integrity', '--json'] }}"
      register: __adopt_integrity
      failed_when: __adopt_integrity.rc not in __adopt_reported
      changed_when: false

    - name: Fail if the integrity check found problems
      ansible.builtin.assert:
        that:
          - __adopt_found | length == 0
          - __adopt_integrity.rc == 0 or adopt_accept | length > 0
        fail_msg: "LangFlow's check-integrity: {{ __adopt_found | join('. ') }}. {{ __adopt_integrity.stderr_lines[-3:] | join(' ') }}"
        quiet: true
      vars:
        __adopt_found: "{{ __adopt_integrity.stdout | adopt_findings(adopt_accept) }}"

    # The vault keeps only one previous value per secret, and a second attempt overwrites the right one.
    - name: Save the cluster's previous secrets for a rollback
      ansible.builtin.copy:
        src: /etc/langflow/langflow.env
        dest: "{{ __adopt_settings_before }}"
        remote_src: true
        owner: root
        group: root
        mode: "0600"
      diff: false

  rescue:
    - name: Start the old instance again
      ansible.builtin.command:
        argv: "{{ adopt_source_start }}"
      delegate_to: "{{ adopt_source_host }}"
      changed_when: true
      when: adopt_source_start | length > 0

    - name: Remove the copy after the failed move
      ansible.builtin.include_tasks: remove.yml

    - name: Report why the move failed
      ansible.builtin.fail:
        msg: >-
          {{ __adopt_reason }} The cluster keeps running with its current data;
          {{ 'the old instance was started again' if adopt_source_start else 'start the old instance again' }}.
