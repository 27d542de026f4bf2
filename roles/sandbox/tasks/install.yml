---
- name: Check whether Squid is installed
  ansible.builtin.stat:
    path: /usr/sbin/squid
    get_checksum: false
  register: __sandbox_squid

- name: Create the sandbox's directories
  ansible.builtin.file:
    path: "{{ item | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: ["{{ __sandbox_rules_file }}", "{{ __sandbox_drop_in }}", "{{ __sandbox_flush_drop_in }}", "{{ __sandbox_package_drop_in }}"]

# An operator's own Squid keeps running beside the kit's.
- name: Install Squid without its packaged service
  when: not __sandbox_squid.stat.exists
  block:
    - name: Keep the packaged Squid service from starting
      ansible.builtin.copy:
        content: |
          # The kit installed Squid for {{ __sandbox_unit }}. The packaged service would listen on all addresses.
          [Unit]
          ConditionPathExists=/nonexistent/squid
        dest: "{{ __sandbox_package_drop_in }}"
        owner: root
        group: root
        mode: "0644"

    - name: Install the Squid package
      ansible.builtin.apt:
        name: [squid]
        install_recommends: false
        cache_valid_time: 86400
        policy_rc_d: 101
        lock_timeout: 600

- name: Create the user of the egress proxy
  ansible.builtin.user:
    name: "{{ __sandbox_user }}"
    system: true
    home: /nonexistent
    create_home: false
    shell: /usr/sbin/nologin
  register: __sandbox_account
