---
- name: Check whether LangFlow is running
  ansible.builtin.stat:
    path: "{{ __sandbox_langflow_started }}"
  register: __sandbox_langflow

- name: Write the Squid configuration
  service_file:
    src: squid.conf.j2
    dest: "{{ __sandbox_squid_file }}"
    owner: root
    group: "{{ omit if ansible_check_mode and __sandbox_account is changed else __sandbox_user }}"
    mode: "0640"
    validate: /usr/sbin/squid -k parse -f %s
  no_log: "{{ sandbox_no_log and '@' in sandbox_parent_proxy_url }}"
  register: __sandbox_squid_configuration
  notify: "{{ __sandbox_notify }}"

# A new node has no user langflow yet.
- name: Write the sandbox's nftables rules
  service_file:
    src: rules.nft.j2
    dest: "{{ __sandbox_rules_file }}"
    owner: root
    group: root
    mode: "0600"
    validate: /usr/sbin/nft --check --define confined=root --file %s
  notify: "{{ __sandbox_notify }}"

- name: Write the egress proxy's unit and the sandbox's drop-ins
  service_file:
    src: "{{ item.src }}"
    dest: "{{ item.dest }}"
    owner: root
    group: root
    mode: "0644"
  loop:
    - {src: langflow-ha-egress.service.j2, dest: "{{ __sandbox_units }}/{{ __sandbox_unit }}"}
    - {src: langflow.service.conf.j2, dest: "{{ __sandbox_drop_in }}"}
    - {src: nftables.service.conf.j2, dest: "{{ __sandbox_flush_drop_in }}"}
  loop_control:
    label: "{{ item.dest }}"
  register: __sandbox_unit_files
  notify: "{{ __sandbox_notify }}"
