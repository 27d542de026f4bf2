---
- name: Find the programs of an earlier release
  ansible.builtin.command:
    argv: "{{ ['find'] + __node_code_previous + ['-maxdepth', '0'] }}"
  register: __node_code_found
  changed_when: false
  failed_when: __node_code_found.rc not in [0, 1]
  check_mode: false

- name: Remove the programs of an earlier release that nothing runs
  when: __node_code_found.stdout_lines | length > 0
  block:
    # A rollback of LangFlow restores one of these units.
    - name: Find the units saved with LangFlow's releases
      ansible.builtin.find:
        paths: "{{ __node_code_releases }}"
        patterns: "*.service"
        recurse: true
        depth: 2
      register: __node_code_saved
      when: __node_code_found.stdout is search('langflow_prestart')

    - name: Make the saved units call langflow-ha-node
      ansible.builtin.replace:
        path: "{{ item.0.path }}"
        regexp: /usr/local/lib/langflow-ha/langflow_{{ item.1 }}\.py
        replace: /usr/local/bin/langflow-ha-node langflow-{{ item.1 | replace('_', '-') }}
      loop: "{{ __node_code_saved.files | default([]) | product(['prestart', 'wait_ready', 'known_rows']) | list }}"
      loop_control:
        label: "{{ item.0.path }}"

    # For example, the unit of a feature that was switched off is not rewritten, and may still run.
    - name: Read which paths the units and commands name
      ansible.builtin.command:
        argv: "{{ ['grep', '-rhoIsE', '/[[:alnum:]_./-]+'] + __node_code_callers }}"
      register: __node_code_named
      changed_when: false
      failed_when: __node_code_named.rc not in [0, 1, 2]
      check_mode: false

    - name: Reload the units that no longer name the earlier programs
      systemd_unit:
        daemon_reload: true

    - name: Delete the unused programs of an earlier release
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ __node_code_found.stdout_lines }}"
      when: __node_code_named.stdout is not search('(?m)^' ~ (item | regex_escape) ~ '(/|$)')
