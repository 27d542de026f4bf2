---
# Run on a former balancer before the other nodes firewall it off. It would otherwise receive no adverts and also claim the VIP (split brain).
- name: Check whether this role has configured Keepalived
  ansible.builtin.stat:
    path: /etc/systemd/system/keepalived.service.d/50-langflow-ha.conf
  register: __keepalived_unit

- name: Prepare the handover of the VIP's connections
  ansible.builtin.include_tasks: before_move.yml
  when: __keepalived_unit.stat.exists

- name: Stop and disable Keepalived
  ansible.builtin.systemd_service:
    name: keepalived.service
    state: stopped
    enabled: false
  when: __keepalived_unit.stat.exists

- name: Complete the handover of the VIP's connections
  ansible.builtin.include_tasks: settle_move.yml
  vars:
    __keepalived_step: moved
  when: __keepalived_unit.stat.exists and __keepalived_probe.rc | default(1) == 0

- name: Drain the VIP's connections
  ansible.builtin.include_tasks: drain.yml
  when: __keepalived_unit.stat.exists
