---
# Each database is read from the first of its LangFlow's nodes.
- name: Find the shares that wait for a confirmation
  ansible.builtin.command:
    argv: >-
      {{ ['/usr/local/lib/langflow-ha/langflow-admin'] + (['--tenant', item] if item else [])
         + ['script', '/usr/local/bin/langflow-ha-node', 'tickets'] }}
    stdin: '{"verb": "list-shares", "unconfirmed": true}'
  loop: "{{ __first_of_instances }}"
  register: __unconfirmed
  changed_when: false
  failed_when: false
  check_mode: false

- name: Warn of the shares that wait for a confirmation
  ansible.builtin.debug:
    msg:
      - >-
        WARNING: these shares were stored while they had no effect, and still have none. Give their IDs to
        `langflow-ha shares confirm{{ __option }}` or `langflow-ha shares remove{{ __option }}`.
      - "{{ (item.stdout | from_json).rows }}"
  vars:
    __option: "{{ ' --tenant ' ~ item.item if item.item else '' }}"
  loop: "{{ __unconfirmed.results | selectattr('stdout', 'defined') | selectattr('stdout', 'search', 'unconfirmed') | list }}"
  loop_control:
    label: "{{ item.item or 'LangFlow' }}"
