---
# Restarting the VIP owner moves the VIP (about 0.1 s), so restart the owner last.
- name: Prepare the handover of the VIP's connections
  ansible.builtin.include_tasks: before_move.yml

- name: Restart Keepalived
  systemd_unit:
    name: keepalived.service
    state: restarted
    daemon_reload: true

- name: Complete the handover of the VIP's connections
  ansible.builtin.include_tasks: settle_move.yml
  vars:
    __keepalived_step: moved
  when: __keepalived_probe.rc | default(1) == 0

- name: Wait until Keepalived is active
  ansible.builtin.import_tasks: await.yml
