---
- name: Write the fast failover configuration
  ansible.builtin.template:
    src: failover.json.j2
    dest: /etc/langflow-ha/failover.json
    owner: root
    group: root
    mode: "0644"
    validate: >-
      /usr/bin/env PYTHONPATH={{ fast_failover_code }} /usr/bin/python3 -m langflow_ha.failover --check-config --config %s
  when: not ansible_check_mode or __fast_failover_code.stat.exists
  notify: Restart the failover daemon

- name: Write the fast failover unit
  ansible.builtin.template:
    src: langflow-ha-failover.service.j2
    dest: /etc/systemd/system/langflow-ha-failover.service
    owner: root
    group: root
    mode: "0644"
  notify: Restart the failover daemon

- name: Write the fencing units
  ansible.builtin.template:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    owner: root
    group: root
    mode: "0644"
  loop: [langflow-ha-fence.path, langflow-ha-fence.service]
  when: fast_failover_fence
  notify: Restart the fence path unit
