---
- name: Gather the facts of the node to remove
  ansible.builtin.setup:
    gather_subset: [min]
  register: __removal_reached
  ignore_unreachable: true

# An unreachable node may still be serving, possibly as primary, until the other nodes exclude it.
- name: Refuse to remove an unreachable node that may still be running
  ansible.builtin.assert:
    that: __removal_silent | length == 0 or 'gone' in removal_accept
    fail_msg: >-
      Nothing was changed. {{ __removal_silent | join(', ') }} does not answer. Bring it back for the removal, or make sure that it is powered off
      permanently and confirm that with -e '{"removal_accept": ["gone"]}'
    quiet: true
  run_once: true # noqa: run-once[task] - it fails for all of them
  vars:
    __removal_silent: >-
      {{ ansible_play_hosts_all
         | zip(ansible_play_hosts_all | map('extract', hostvars, '__removal_reached') | map(attribute='unreachable', default=false))
         | selectattr(1) | map('first') | list }}

- name: List the active units of the node to remove
  ansible.builtin.command:
    argv: [systemctl, list-units, --plain, --no-legend, --state=active]
  register: __removal_active
  changed_when: false
  check_mode: false
  when: __removal_reached is not unreachable

- name: Refuse to remove the NFS server
  ansible.builtin.assert:
    that: "'nfs-server.service' not in __removal_active.stdout_lines | map('split') | map('first')"
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} is an NFS server and has the only copy of the site's files. Move them to another server first.
      docs/storage.md ("Move the kit's server") has the steps.
    quiet: true
  any_errors_fatal: true
  when: __removal_reached is not unreachable

- name: Group the reachable nodes by the services that need a switchover
  ansible.builtin.group_by:
    key: "{{ item }}"
  loop: >-
    {{ ['removal_alive'] + (__removal_active.stdout_lines | map('split') | map('first') | select('in', __removal_duties)
                            | map('extract', __removal_duties) | list) }}
  changed_when: false
  when: __removal_reached is not unreachable
