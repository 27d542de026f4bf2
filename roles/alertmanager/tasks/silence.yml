---
# Runs on one Alertmanager node, which replicates the silences to the others. A silence expires if it is not lifted.
# These tasks never fail, because a missing silence must not block the maintenance.
- name: Check for existing silences of this maintenance
  ansible.builtin.command:
    argv: "{{ __alertmanager_amtool + ['silence', 'query', '--quiet', '--created-by', alertmanager_silence_name] }}"
  register: __alertmanager_silences
  changed_when: false
  failed_when: false
  check_mode: false

- name: Silence the alerts that the maintenance triggers
  ansible.builtin.command:
    argv: >-
      {{ __alertmanager_amtool + ['silence', 'add', '--author', alertmanager_silence_name, '--comment', alertmanager_silence_comment,
         '--duration', alertmanager_silence_duration] + item }}
  register: __alertmanager_response
  changed_when: __alertmanager_response.rc == 0
  failed_when: false
  loop: "{{ alertmanager_silence_matchers }}"
  when: __alertmanager_silences.rc | default(1) == 0 and __alertmanager_silences.stdout | length == 0

- name: Report why the alerts were not silenced
  ansible.builtin.debug:
    msg: "The alerts were not silenced: {{ __alertmanager_why }}"
  when: __alertmanager_refused | length > 0
