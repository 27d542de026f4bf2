---
# In check mode on a new node, the unit does not exist yet.
- name: Look for the unit of {{ node_daemon_name }}
  ansible.builtin.stat:
    path: /etc/systemd/system/{{ node_daemon_name }}.service
  register: __node_daemon_unit
  when: ansible_check_mode

- name: Start and enable {{ node_daemon_name }}
  systemd_unit:
    name: "{{ node_daemon_name }}.service"
    enabled: true
    state: started
    daemon_reload: true
  when: not ansible_check_mode or __node_daemon_unit.stat.exists
