---
# On the primary, because a LangFlow node has no pg_restore, and Debian 12's cannot read the dumps of newer versions.
- name: Drop the previous copy of the old database
  ansible.builtin.import_tasks: postgresql_drop.yml

- name: Require one PostgreSQL primary
  ansible.builtin.assert:
    that: __adopt_primaries | length == 1
    fail_msg: >-
      {{ __adopt_primaries | length }} of {{ adopt_database_hosts | join(', ') }} answer as the PostgreSQL primary:
      see `langflow-ha status`.
    quiet: true

- name: Refuse a dump that would fill the primary's disk
  ansible.builtin.assert:
    that: __adopt_primaries[0].free_bytes // 1048576 >= __adopt_needed | int
    fail_msg: >-
      {{ __adopt_dump | dirname }} on {{ __adopt_primaries[0].item }}: {{ __adopt_needed }} MiB are needed for the dump.
      Free disk space there.
    quiet: true
  vars:
    __adopt_needed: "{{ __adopt_dumped.size // 1048576 + __adopt_reserve }}"

- name: Fetch the dump from the old host
  ansible.builtin.fetch:
    src: "{{ __adopt_there.path }}/langflow.dump"
    dest: "{{ __adopt_here.path }}/langflow.dump"
    flat: true
  delegate_to: "{{ adopt_source_host }}"
  become: false
  changed_when: false
  check_mode: false

- name: Restore the dump on the PostgreSQL primary
  delegate_to: "{{ __adopt_primaries[0].item }}"
  ignore_unreachable: true
  check_mode: false
  block:
    - name: Copy the dump to the primary
      ansible.builtin.copy:
        src: "{{ __adopt_here.path }}/langflow.dump"
        dest: "{{ __adopt_dump }}"
        owner: root
        group: postgres
        mode: "0640"
      register: __adopt_sent
      diff: false
      changed_when: false

    - name: Restore the dump beside the live database
      adopt_restore:
        state: restored
        name: "{{ adopt_database if __adopt_stopped else __adopt_scratch }}"
        mark: "{{ adopt_mark }}"
        dump: "{{ __adopt_dump }}"
        login: "{{ adopt_database_user }}"
      register: __adopt_restored
      become: true
      become_user: postgres
      environment: "{{ __adopt_libpq }}"
      when: __adopt_sent is reachable
      changed_when: __adopt_stopped

  always:
    - name: Remove the dump from the primary
      ansible.builtin.file:
        path: "{{ __adopt_dump }}"
        state: absent
      changed_when: false

- name: Fail if the primary was lost during the restore
  ansible.builtin.assert:
    that: __adopt_restored.database is defined
    fail_msg: "{{ __adopt_primaries[0].item }} became unreachable during the restore: see `langflow-ha status`."
    quiet: true

- name: Report the schemas that stay in the old database
  ansible.builtin.debug:
    msg: "Only the schema public is adopted, not the tables in {{ __adopt_restored.other_schemas | join(', ') }}."
  when: __adopt_restored.other_schemas | length > 0
