---
# For a play after the rolling restart, when LangFlow no longer uses the proxy. remove.yml has looked for the files.
- name: Remove the egress proxy
  when: not __sandbox_enabled and __sandbox_present.stat.exists
  block:
    - name: Look for the egress proxy's unit and the kit's Squid package
      ansible.builtin.stat:
        path: "{{ item }}"
        get_checksum: false
      loop: ["{{ __sandbox_units }}/{{ __sandbox_unit }}", "{{ __sandbox_package_drop_in }}"]
      register: __sandbox_left

    - name: Stop the egress proxy
      ansible.builtin.systemd_service:
        name: "{{ __sandbox_unit }}"
        state: stopped
        enabled: false
      when: __sandbox_left.results[0].stat.exists

    - name: Remove the Squid package that the kit installed
      ansible.builtin.apt:
        name: [squid]
        state: absent
        purge: true
        lock_timeout: 600
      when: __sandbox_left.results[1].stat.exists and not sandbox_squid_shared

    - name: Remove the user of the egress proxy
      ansible.builtin.user:
        name: "{{ __sandbox_user }}"
        state: absent
      when: not sandbox_squid_shared

    # The directory goes last, so that the next run completes an interrupted removal.
    - name: Remove the sandbox's files
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: "{{ [__sandbox_units ~ '/' ~ __sandbox_unit] + ([] if sandbox_squid_shared else [__sandbox_package_drop_in]) + [__sandbox_directory] }}"

    - name: Unload the egress proxy's unit
      systemd_unit:
        daemon_reload: true
