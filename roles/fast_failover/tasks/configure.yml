---
- name: Write the fencing units
  service_file:
    src: "{{ item }}.j2"
    dest: /etc/systemd/system/{{ item }}
    owner: root
    group: root
    mode: "0644"
  loop: [langflow-ha-fence.path, langflow-ha-fence.service]
  when: __fast_failover_fences
  notify: Restart the fence path unit
