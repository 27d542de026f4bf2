---
- name: Check that this site may become a single site
  ansible.builtin.command: langflow-ha-site leave --check
  changed_when: false
  check_mode: false

# Patroni keeps calling the permit until its new configuration is loaded, so the command stays and permits everything.
- name: Permit every start and promotion of Patroni
  ansible.builtin.copy:
    content: "#!/bin/sh\n"
    dest: /usr/local/lib/langflow-ha/site-permit
    owner: root
    group: root
    mode: "0755"

- name: Stop the site guard
  ansible.builtin.systemd_service:
    name: langflow-ha-site.service
    state: stopped
    enabled: false

- name: Delete the site's record and the other site's replication slot
  ansible.builtin.command: langflow-ha-site leave
  changed_when: true
  when: __site_guard_acts

- name: Remove the site guard's files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - /etc/systemd/system/patroni.service.d/langflow-ha-site.conf
    - /etc/systemd/system/langflow.service.d/langflow-ha-site.conf
    - /etc/systemd/system/langflow-ha-site.service
    - /var/lib/langflow-ha-site
    - /run/langflow-ha-site
    - "{{ site_guard_metrics_file }}"
    - /etc/langflow-ha/site.json
    - /usr/local/bin/langflow-ha-site
  notify: Reload systemd for the site guard's drop-ins
