---
# Restarts the processes that use files replaced by an update: by a reboot, or one component at a time, each healthy before the next.
- name: Find the services that use outdated files
  ansible.builtin.include_role:
    name: update_packages
    tasks_from: decide

- name: Stop LangFlow and reboot the node
  when: __update_packages_boot
  block:
    # Stop LangFlow first, while its backends still run and it can finish its work.
    - name: Stop LangFlow
      ansible.builtin.include_role:
        name: langflow
        tasks_from: stop
      when: __is.langflow

    - name: Reboot the node
      ansible.builtin.include_role:
        name: update_packages
        tasks_from: boot

- name: Restart the kit's components that use outdated files
  ansible.builtin.include_role:
    name: "{{ part.role }}"
    tasks_from: restart
  loop: "{{ __parts | selectattr('here') }}"
  loop_control:
    loop_var: part
    label: "{{ part.role }}"
  when: __update_packages_restart | intersect(part.units) | length > 0

- name: Restart other services that use outdated files
  ansible.builtin.include_role:
    name: update_packages
    tasks_from: restart

- name: Wait until every component is healthy
  ansible.builtin.include_role:
    name: "{{ part.role }}"
    tasks_from: "{{ part.after_absence if part.after_absence is defined and __was_away else part.await }}"
  loop: "{{ __parts | selectattr('here') | selectattr('await', 'defined') }}"
  loop_control:
    loop_var: part
    label: "{{ part.role }}"
  vars:
    # Includes downtime in an earlier run, which may have ended before the component caught up.
    __was_away: >-
      {{ __update_packages_turn == 'out' or __update_packages_boot or __update_packages_restart | intersect(part.units) | length > 0 }}
