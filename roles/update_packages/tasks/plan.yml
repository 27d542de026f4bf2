---
- name: Check whether an earlier run left the node out of service
  ansible.builtin.stat:
    path: "{{ update_packages_note }}"
  register: __update_packages_noted

- name: Determine the node's position in the update order
  ansible.builtin.set_fact:
    __update_packages_turn: >-
      {{ '' if not (__update_packages_found.changes or __update_packages_renewable or __update_packages_boots_now or __update_packages_is_out
                    or not __update_packages_found.can_tell)
         else 'out' if __update_packages_is_out
         else (__update_packages_duties | dict2items | selectattr('value', 'contains', inventory_hostname) | map(attribute='key')
               | list + ['plain']) | first }}

# In check mode, a node with pending work is reported as changed.
- name: Show the package update plan
  ansible.builtin.debug:
    msg: "{{ (__update_packages_plan_lines | select | list) or ['nothing to do'] }}"
  changed_when: ansible_check_mode and __update_packages_turn | length > 0
  vars:
    __update_packages_plan_lines:
      - "{{ 'packages that change: ' ~ (__update_packages_found.changes | length) if __update_packages_found.changes else '' }}"
      - "{{ __update_packages_new | join(', ') }}"
      - "{{ 'removed: ' ~ (__update_packages_removed | join(', ')) if __update_packages_removed else '' }}"
      - "{{ 'on hold, not updated: ' ~ (__update_packages_found.held | join(', ')) if __update_packages_found.held else '' }}"
      - "{{ 'kept back (update_packages_scope=full updates them): ' ~ (__update_packages_found.kept_back | join(', ')) if __update_packages_found.kept_back else '' }}"
      - "{{ 'services with outdated files, to be restarted: ' ~ (__update_packages_renewable | join(', ')) if __update_packages_renewable else '' }}"
      - "{{ 'services with outdated files are detected when the node is updated, which installs needrestart' if not __update_packages_found.can_tell else '' }}"
      - "{{ 'the node will reboot' if __update_packages_will_boot else '' }}"
      - "{{ 'the node is already out of service, and this run brings it back' if __update_packages_is_out else '' }}"
      - "{{ 'unattended-upgrades is on: it restarts services on its own schedule, on all nodes in the same night' if __update_packages_found.unattended else '' }}"
    __update_packages_new: >-
      {%- set found = [] -%}
      {%- for change in __update_packages_found.changes if change.to -%}
      {{- found.append(change.name ~ ' ' ~ (change.from ~ ' → ' if change.from else '(new) ') ~ change.to) -}}
      {%- endfor -%}
      {{- found -}}
