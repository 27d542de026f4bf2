---
# In check mode on a new node, the units do not exist yet.
- name: Check whether the status page unit exists
  ansible.builtin.stat:
    path: /etc/systemd/system/langflow-ha-page.service
  register: __status_page_unit
  when: ansible_check_mode

- name: Start the node report socket and the status page
  systemd_unit:
    name: "{{ item }}"
    enabled: true
    state: started
    daemon_reload: true
  loop:
    - langflow-ha-report.socket
    - langflow-ha-page.service
  when: not ansible_check_mode or __status_page_unit.stat.exists
