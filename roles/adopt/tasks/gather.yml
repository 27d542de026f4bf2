---
# Nothing here changes the old instance or the cluster's data, so all of it also runs in check mode.
- name: Copy and validate the old instance
  block:
    - name: Copy the running old instance
      ansible.builtin.include_tasks: copy.yml
      vars:
        __adopt_changed_since: 0
        __adopt_stopped: false

    - name: Record the time of the first copy on the old host's clock
      ansible.builtin.set_fact:
        __adopt_first_look: "{{ __adopt_copied.source.looked }}"

    - name: Validate the copy of the old instance
      ansible.builtin.include_tasks: judge.yml

    - name: Validate the old instance's flows with the cluster's release and settings
      ansible.builtin.include_role:
        name: flow_report
      vars:
        flow_report_instances: [""]
        flow_report_running_release: ""
        flow_report_admin_options: "{{ __adopt_at_source }}"
        flow_report_accept_variable: adopt_accept
      when: "'flows' not in adopt_accept"

    - name: Show the adoption plan
      ansible.builtin.debug:
        msg:
          - "{{ __adopt_judgement.summary }}"
          - >-
            {{ __adopt_copied.source.files }} files ({{ (__adopt_copied.source.files_bytes / 1048576) | round(1) }} MiB) will be copied to
            {{ adopt_shared_directory or 'the bucket ' ~ adopt_bucket }}. The
            {{ 'dump' if __adopt_from_postgresql else 'database' }} size is
            {{ (__adopt_dumped.size | default(__adopt_copied.source.database_bytes) / 1048576) | round(1) }} MiB.
          - >-
            {{ 'Check mode ends here. In a real run' if ansible_check_mode else 'Next' }}, the adoption is rehearsed with this copy. Then the old
            instance is stopped{{ '' if adopt_source_stop else ' (by you, because adopt_source_stop is empty)' }}, copied again and converted.
            Finally, LangFlow stops on all nodes, the database langflow is renamed to {{ adopt_aside_database }}, and {{ adopt_database }} takes
            its place.

  rescue:
    - name: Remove the copy after the failed validation
      ansible.builtin.include_tasks: remove.yml

    - name: Report why the adoption was refused
      ansible.builtin.fail:
        msg: "{{ __adopt_reason }}"

- name: Remove the copy made in check mode
  ansible.builtin.include_tasks: remove.yml
  when: ansible_check_mode
