---
- name: Find the interface that has keepalived_address
  ansible.builtin.command:
    argv: [ip, -4, -json, address, show, to, "{{ keepalived_address }}/32"]
  register: __keepalived_ip
  changed_when: false
  check_mode: false

- name: Check that an interface has keepalived_address
  ansible.builtin.assert:
    that: __keepalived_ip.stdout | from_json | selectattr('ifname', 'defined') | length > 0
    fail_msg: >-
      keepalived_address is {{ keepalived_address }}, but no interface of {{ keepalived_node_name }} has that address.
      Set it to an address of this node.
    quiet: true

- name: Check that keepalived_members includes this node
  ansible.builtin.assert:
    that: keepalived_node_name in (keepalived_members | map(attribute='name'))
    fail_msg: >-
      keepalived_node_name is {{ keepalived_node_name }}, but keepalived_members has only
      {{ keepalived_members | map(attribute='name') | join(', ') }}. Add the node to keepalived_members.
    quiet: true

- name: Derive the VRRP interface, peers, interval and priority
  ansible.builtin.set_fact:
    __keepalived_interface: "{{ (__keepalived_ip.stdout | from_json | selectattr('ifname', 'defined') | first).ifname }}"
    __keepalived_peers: >-
      {{ keepalived_members | rejectattr('name', 'equalto', keepalived_node_name) | map(attribute='address') | list }}
    __keepalived_advert_seconds: "{{ {'conservative': 1, 'balanced': 0.3, 'fast': 0.1}[keepalived_timing] }}"
    # Priorities are spaced so that two backups do not take over in the same millisecond (each point
    # delays by interval / 256). They span at most 30, which is less than the owner's bonus.
    __keepalived_priority: >-
      {{ keepalived_base_priority if keepalived_base_priority > 0 else
         200 - (keepalived_members | map(attribute='name') | list).index(keepalived_node_name)
               * ([15, 30 // ([keepalived_members | length - 1, 1] | max)] | min) }}

- name: Write the Keepalived configuration
  when: not ansible_check_mode or __keepalived_binary.stat.exists
  block:
    - name: Create the directory for the VIP scripts
      ansible.builtin.file:
        path: /usr/local/libexec
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Install the script that drains the VIP before a planned move
      ansible.builtin.template:
        src: vip-leave.sh.j2
        dest: /usr/local/libexec/langflow-ha-vip-leave
        owner: root
        group: root
        mode: "0755"
        validate: sh -n %s

    - name: Write the settings of the VIP handover command
      ansible.builtin.template:
        src: handover.json.j2
        dest: /etc/keepalived/handover.json
        owner: root
        group: root
        mode: "0644"

    - name: Install the VIP handover command
      ansible.builtin.copy:
        content: |
          #!/bin/sh
          exec /usr/local/bin/langflow-ha-node vip-handover "$@"
        dest: "{{ __keepalived_handover }}"
        owner: root
        group: root
        mode: "0755"

    - name: Install the script that releases the VIP after Keepalived is killed
      ansible.builtin.template:
        src: vip-release.sh.j2
        dest: /usr/local/libexec/langflow-ha-vip-release
        owner: root
        group: root
        mode: "0755"
        validate: sh -n %s

    - name: Write keepalived.conf
      ansible.builtin.template:
        src: keepalived.conf.j2
        dest: /etc/keepalived/keepalived.conf
        owner: root
        group: root
        mode: "0644"
        validate: /usr/sbin/keepalived --config-test --use-file %s
      notify: Reload keepalived

    - name: Write the kernel settings for Keepalived
      ansible.builtin.copy:
        src: sysctl.conf
        dest: /etc/sysctl.d/60-langflow-ha-keepalived.conf
        owner: root
        group: root
        mode: "0644"
      notify: Load keepalived's kernel settings

    - name: Create the Keepalived drop-in directory
      ansible.builtin.file:
        path: /etc/systemd/system/keepalived.service.d
        state: directory
        owner: root
        group: root
        mode: "0755"

    - name: Write the Keepalived unit drop-in
      service_file:
        src: unit.conf.j2
        dest: /etc/systemd/system/keepalived.service.d/50-langflow-ha.conf
        owner: root
        group: root
        mode: "0644"
      notify: Mark keepalived for a restart
