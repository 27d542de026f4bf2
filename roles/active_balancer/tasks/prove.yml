---
# The firewall is about to block VRRP, so every Keepalived would claim the former VIP.
- name: Look for a Keepalived from an earlier deployment
  ansible.builtin.stat:
    path: "{{ item }}"
  loop:
    - /etc/systemd/system/keepalived.service.d/50-langflow-ha.conf
    - /etc/systemd/system/multi-user.target.wants/keepalived.service
  register: __active_balancer_keepalived

- name: Refuse a balancer whose Keepalived is still enabled
  ansible.builtin.fail:
    msg: >-
      external_balancer_networks is set, but {{ inventory_hostname }} still has Keepalived for a VIP. Remove the
      setting, or run `systemctl disable --now keepalived` on every balancer. The site is then down until site.yml ends.
  when: __active_balancer_keepalived.results | map(attribute='stat.exists') is all

- name: Withdraw the resignation of an interrupted switchover
  ansible.builtin.file:
    path: "{{ active_balancer_file }}.resign"
    state: absent
