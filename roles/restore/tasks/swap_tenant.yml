---
- name: Swap in the tenant's restored databases
  ansible.builtin.command:
    argv: "{{ [restore_command, 'swap'] + __restore_only }}"
  register: __restore_swapped
  changed_when: true

- name: Report the tenant's replaced databases
  ansible.builtin.debug:
    msg: "Replaced databases, kept until you drop them: {{ (__restore_swapped.stdout | from_json).kept_aside | join(', ') or 'none' }}."
