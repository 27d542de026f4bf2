---
- name: Create the directories for the firewall rules and the nftables.service drop-in
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: [/etc/langflow-ha, /etc/systemd/system/nftables.service.d]

- name: Write the firewall rules
  ansible.builtin.template:
    src: firewall.nft.j2
    dest: "{{ __firewall_wanted }}"
    owner: root
    group: root
    mode: "0600"
    validate: nft --check --file %s
  # Skipped when the firewall is disabled, because some kernels cannot validate nftables rules.
  when: firewall_enabled

# sudo would remove the variable.
- name: Find the port of this SSH session
  ansible.builtin.command:
    argv: [printenv, SSH_CONNECTION]
  become: false
  register: __firewall_session
  changed_when: false
  failed_when: __firewall_session.rc > 1
  check_mode: false

- name: Install the firewall command
  ansible.builtin.template:
    src: langflow-ha-firewall.j2
    dest: "{{ __firewall_command }}"
    owner: root
    group: root
    mode: "0700"

# An earlier kit's rollback disabled the unit and left the rejected rules in this file.
- name: Forget the rules of a disabled firewall unit
  ansible.builtin.command:
    argv: [rm, "{{ __firewall_confirmed }}"]
    creates: /etc/systemd/system/sysinit.target.wants/langflow-ha-firewall.service
    removes: "{{ __firewall_confirmed }}"
  when: firewall_enabled

- name: Install the firewall unit and the nftables.service drop-in
  # The distribution's nftables.service flushes every table, including those of other programs.
  ansible.builtin.template:
    src: "{{ item.src }}"
    dest: /etc/systemd/system/{{ item.dest }}
    owner: root
    group: root
    mode: "0644"
  loop:
    - {src: langflow-ha-firewall.service.j2, dest: langflow-ha-firewall.service}
    # Sorts first, so that other drop-ins can add to its commands or replace them.
    - {src: nftables-commands.conf.j2, dest: nftables.service.d/00-langflow-ha.conf}
    - {src: nftables.service.conf.j2, dest: nftables.service.d/langflow-ha.conf}
  register: __firewall_unit
