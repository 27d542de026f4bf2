---
- name: Remove the copies of the old instance
  ansible.builtin.import_tasks: remove.yml

- name: Report the downtime and the remaining manual steps
  ansible.builtin.debug:
    msg:
      - >-
        The downtime was {{ (now(utc=true).timestamp() - __adopt_stop_time | float) | round | int }} s, from the stop of the old instance until
        the cluster answered.
      - >-
        The old instance is stopped, but it may start again when {{ adopt_source_host }} boots. Disable it so that nobody keeps working there:
        `systemctl disable langflow`, or `docker update --restart=no NAME`.
  when: __adopt_stop_time is defined
