---
# Before LangFlow restarts without the proxy. Squid serves it until then: see retire.yml.
- name: Look for the sandbox's files
  ansible.builtin.stat:
    path: "{{ __sandbox_directory }}"
    get_checksum: false
  register: __sandbox_present

- name: Release LangFlow from the sandbox
  when: __sandbox_present.stat.exists
  block:
    - name: Remove the sandbox's drop-ins
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ __sandbox_drop_in }}", "{{ __sandbox_flush_drop_in }}"]

    - name: Unload the sandbox's drop-ins
      systemd_unit:
        daemon_reload: true

    # Adding the table first makes this work whether or not it exists.
    - name: Delete the sandbox's nftables table
      ansible.builtin.command:
        argv: [/usr/sbin/nft, "add table inet {{ __sandbox_table }}; delete table inet {{ __sandbox_table }}"]
      changed_when: true
