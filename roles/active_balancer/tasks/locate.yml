---
- name: Check whether this balancer is active
  ansible.builtin.stat:
    path: "{{ active_balancer_file }}"
    get_checksum: false
  register: __active_balancer_marker

- name: Group the HAProxy nodes into active and standby
  ansible.builtin.group_by:
    key: vip_owner_{{ __active_balancer_marker.stat.exists | string | lower }}
  changed_when: false
