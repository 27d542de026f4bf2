---
# Parameters: silenced (a key of __silences), silence ("silence" or "lift"). The request goes to one reachable Alertmanager, which informs the others.
# No run_once: it would treat an unreachable Alertmanager as the loss of every host in the play, even with ignore_unreachable.
# Do not use in a play with `connection: local`: tasks delegated to a node would run on the controller.
- name: Create or lift the Alertmanager silence
  ansible.builtin.include_role:
    name: alertmanager
    tasks_from: "{{ silence }}"
    apply:
      delegate_to: "{{ __watcher }}"
      become: true
      ignore_unreachable: true
      any_errors_fatal: false
  vars:
    alertmanager_address: "{{ hostvars[__watcher].__address }}"
    alertmanager_silence_name: "{{ __silences[silenced].name }}"
    alertmanager_silence_matchers: "{{ __silences[silenced].matchers }}"
    alertmanager_silence_duration: "{{ __silences[silenced].duration }}"
  when: inventory_hostname == ansible_play_batch | first and __watcher | length > 0 and not ansible_check_mode

- name: Report that no Alertmanager is reachable
  ansible.builtin.debug:
    msg: "Alerts and silences were not changed: no host of the group monitoring answers."
  when: inventory_hostname == ansible_play_batch | first and __watcher | length == 0 and groups['monitoring'] | default([]) | length > 0
