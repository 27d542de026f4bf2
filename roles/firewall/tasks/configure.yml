---
- name: Create the directory for the firewall rules
  ansible.builtin.file:
    path: /etc/langflow-ha
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Write the firewall rules
  ansible.builtin.template:
    src: firewall.nft.j2
    dest: /etc/langflow-ha/firewall.nft
    owner: root
    group: root
    mode: "0600"
    validate: nft --check --file %s
  # Skipped when the firewall is disabled, because some kernels cannot validate nftables rules.
  when: firewall_enabled
  register: __firewall_rules

- name: Create the drop-in directory for nftables.service
  ansible.builtin.file:
    path: /etc/systemd/system/nftables.service.d
    state: directory
    owner: root
    group: root
    mode: "0755"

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
    - {src: nftables.service.conf.j2, dest: nftables.service.d/langflow-ha.conf}
  register: __firewall_unit
