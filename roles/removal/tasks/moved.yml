---
# A Prometheus that the operator installed has no unit settings from the kit.
- name: Find the moved units that the kit configured on this node
  ansible.builtin.command:
    argv: "{{ ['systemctl', 'show', '--property=Id,FragmentPath,DropInPaths'] + removal_moved_units }}"
  register: __removal_moved
  changed_when: false
  check_mode: false

- name: Stop and disable the units that moved to other nodes
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: >-
    {{ __removal_moved.stdout.split('Id=') | select('search', '/etc/systemd/system/.*langflow-ha') | map('split') | map('first') }}
