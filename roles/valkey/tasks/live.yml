---
- name: Apply the runtime settings to Valkey and Sentinel
  when: not ansible_check_mode or __valkey_cli_stat.stat.exists
  block:
    - name: Read the Valkey server's runtime settings
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} --json config get {{ __valkey_live_settings.keys() | join(' ') }}"
      register: __valkey_live
      changed_when: false
      check_mode: false
      failed_when: __valkey_live.rc != 0 and not ansible_check_mode

    - name: Change the Valkey server's settings that differ
      ansible.builtin.command:
        cmd: "{{ __valkey_local }} -e config set {{ item.key }} '{{ item.value }}'"
      loop: "{{ __valkey_live_settings | dict2items }}"
      loop_control:
        label: "{{ item.key }}: {{ item.value }}"
      changed_when: true
      when:
        - __valkey_live.rc == 0
        - item.value | string != (__valkey_live.stdout | from_json)[item.key]

    - name: Read Sentinel's runtime settings
      ansible.builtin.command:
        cmd: "{{ __valkey_local_sentinel }} --json sentinel master {{ valkey_master_name }}"
      register: __valkey_sentinel_live
      changed_when: false
      check_mode: false
      failed_when: __valkey_sentinel_live.rc != 0 and not ansible_check_mode

    - name: Change Sentinel's settings that differ
      ansible.builtin.command:
        cmd: "{{ __valkey_local_sentinel }} -e sentinel set {{ valkey_master_name }} {{ item.key }} {{ item.value }}"
      loop: "{{ __valkey_sentinel_settings | dict2items }}"
      loop_control:
        label: "{{ item.key }}: {{ item.value }}"
      changed_when: true
      when:
        - __valkey_sentinel_live.rc == 0
        - item.value | string != __valkey_sentinel_is[item.key]
      vars:
        __valkey_sentinel_is: "{{ __valkey_sentinel_live.stdout | from_json }}"
