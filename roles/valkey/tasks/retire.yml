---
# For a play with serial: 1, after every client has the new password. No server is restarted.
- name: Revoke the previous Valkey password
  when: valkey_former_password | length > 0
  no_log: "{{ valkey_no_log }}"
  vars:
    __valkey_opens: "{{ __valkey_open.results | selectattr('stdout', 'eq', 'PONG') | map(attribute='item.key') | list }}"
  block:
    # An earlier run may have deleted this file (last task). Without it, the check below would fail and look like a rejected password.
    - name: Write the previous password file for the Valkey CLI
      ansible.builtin.copy:
        content: "{{ valkey_former_password }}\n"
        dest: "{{ __valkey_former_file }}"
        owner: root
        group: root
        mode: "0600"
      diff: false
      changed_when: false

    - name: Check whether Valkey and Sentinel still accept the previous password
      ansible.builtin.command:
        cmd: "{{ item.value }} ping"
      loop: "{{ __valkey_formerly_here | dict2items }}"
      register: __valkey_open
      changed_when: false
      check_mode: false
      failed_when: false

    # A server that has restarted already has the new `requirepass` from its file. Setting only that again would leave the user with both passwords.
    - name: Revoke the previous password on the Valkey server
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} -e -x {{ item.command }}"
        stdin: "{{ item.value }}"
        stdin_add_newline: false
      loop:
        - {command: config set requirepass, value: "{{ valkey_password }}"}
        - {command: acl setuser default resetpass, value: ">{{ valkey_password }}"}
      changed_when: true
      when: "'server' in __valkey_opens and not ansible_check_mode"

    # Always runs, in case an earlier run was interrupted after the task above.
    - name: Persist the revocation in the Valkey server's file
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} -e config rewrite"
      changed_when: false
      when: not ansible_check_mode

    # A running Sentinel keeps `requirepass` in memory, writes it back to its file, and has no command to change it.
    - name: Revoke the previous password on Sentinel
      when: "'sentinel' in __valkey_opens and not ansible_check_mode"
      block:
        - name: Stop Sentinel
          ansible.builtin.systemd_service:
            name: "{{ __valkey_sentinel_unit }}"
            state: stopped

        - name: Replace the password in Sentinel's state file
          ansible.builtin.lineinfile:
            path: "{{ __valkey_sentinel_file }}"
            regexp: "{{ item.regexp }}"
            line: "{{ item.line | default(omit) }}"
            state: "{{ 'present' if item.line is defined else 'absent' }}"
          loop:
            - {regexp: "^requirepass ", line: "requirepass {{ valkey_password }}"}
            - {regexp: "^user default "}
            - {regexp: "^sentinel sentinel-pass "}

      always:
        - name: Start Sentinel
          ansible.builtin.systemd_service:
            name: "{{ __valkey_sentinel_unit }}"
            state: started

- name: Wait until this Valkey member is ready
  ansible.builtin.import_tasks: wait.yml
  when: valkey_former_password | length > 0 and not ansible_check_mode

- name: Verify that Valkey and Sentinel reject the previous password
  ansible.builtin.command:
    cmd: "{{ item.value }} ping"
  loop: "{{ __valkey_formerly_here | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  register: __valkey_refused
  changed_when: false
  failed_when: "'NOAUTH' not in __valkey_refused.stdout"
  when: valkey_former_password | length > 0 and not ansible_check_mode

- name: Delete the previous Valkey password file
  ansible.builtin.file:
    path: "{{ __valkey_former_file }}"
    state: absent
  changed_when: false

- name: Revoke the previous password of the restricted Valkey user
  ansible.builtin.include_tasks: client.yml
  vars:
    __valkey_client_passwords: ["{{ valkey_client_password }}"]
  when: valkey_client_password | length > 0 and valkey_client_former_password | length > 0
