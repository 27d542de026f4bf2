---
# Find failures before the old instance is stopped.
- name: Rehearse the adoption with the copy
  block:
    - name: Convert the first copy to PostgreSQL
      ansible.builtin.include_tasks: convert.yml
      when: not __adopt_from_postgresql

    - name: Test the file copy with a dry run
      ansible.builtin.include_tasks: files.yml
      vars:
        __adopt_environment: "{{ __adopt_at_source }}"
        __adopt_dry_run: true

  rescue:
    - name: Remove the copy after the failed rehearsal
      ansible.builtin.include_tasks: remove.yml

    - name: Report why the rehearsal failed
      ansible.builtin.fail:
        msg: "{{ __adopt_reason }} Nothing was stopped or changed."
