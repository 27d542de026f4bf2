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
    msg: "{{ (__update_packages_said | select | list) or ['nothing to do'] }}"
  changed_when: ansible_check_mode and __update_packages_turn | length > 0
  vars:
    __update_packages_said:
      - "{{ 'packages that change: ' ~ (__update_packages_found.changes | length) if __update_packages_found.changes else '' }}"
      - "{{ __update_packages_new | join(', ') }}"
      - "{{ 'removed: ' ~ (__update_packages_removed | join(', ')) if __update_packages_removed else '' }}"
      - "{{ 'held, left as they are: ' ~ (__update_packages_found.held | join(', ')) if __update_packages_found.held else '' }}"
      - "{{ 'kept back (update_packages_scope=full takes them): ' ~ (__update_packages_found.kept_back | join(', ')) if __update_packages_found.kept_back else '' }}"
      - "{{ 'use files of before, restarted: ' ~ (__update_packages_renewable | join(', ')) if __update_packages_renewable else '' }}"
      - "{{ 'what uses files of before is seen in its turn, which installs needrestart' if not __update_packages_found.can_tell else '' }}"
      - "{{ 'it boots' if __update_packages_will_boot else '' }}"
      - "{{ 'it was taken out before, and comes back with this' if __update_packages_is_out else '' }}"
      - "{{ 'unattended-upgrades is on: it restarts services at a time of its own, on all nodes in the same night' if __update_packages_found.unattended else '' }}"
    __update_packages_new: >-
      {%- set found = [] -%}
      {%- for change in __update_packages_found.changes if change.to -%}
      {{- found.append(change.name ~ ' ' ~ (change.from ~ ' → ' if change.from else '(new) ') ~ change.to) -}}
      {%- endfor -%}
      {{- found -}}
