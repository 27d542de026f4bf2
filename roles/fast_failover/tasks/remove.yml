---
- name: Find the fast failover units and configuration
  ansible.builtin.find:
    paths: [/etc/systemd/system, /etc/langflow-ha]
    patterns: [langflow-ha-failover.service, langflow-ha-fence.path, langflow-ha-fence.service, failover.json]
  register: __fast_failover_leftover

- name: Stop the fast failover units
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: false
    state: stopped
  loop: >-
    {{ __fast_failover_leftover.files | map(attribute='path') | map('basename')
       | select('in', ['langflow-ha-failover.service', 'langflow-ha-fence.path']) }}

- name: Remove the fast failover units and configuration
  ansible.builtin.file:
    path: "{{ item.path }}"
    state: absent
  loop: "{{ __fast_failover_leftover.files }}"
  loop_control:
    label: "{{ item.path | basename }}"
  notify: Reload systemd after removing the failover units
