---
- name: Find the silences of this maintenance
  ansible.builtin.command:
    argv: "{{ __alertmanager_amtool + ['silence', 'query', '--quiet', '--created-by', alertmanager_silence_name] }}"
  register: __alertmanager_silences
  changed_when: false
  failed_when: false
  check_mode: false

- name: Expire the silences of this maintenance
  ansible.builtin.command:
    argv: "{{ __alertmanager_amtool + ['silence', 'expire'] + __alertmanager_silences.stdout_lines }}"
  register: __alertmanager_response
  changed_when: __alertmanager_response.rc == 0
  failed_when: false
  when: __alertmanager_silences.stdout | default('') | length > 0

- name: Report why the silences were not lifted
  ansible.builtin.debug:
    msg: "The silences were not lifted and stay until they expire: {{ __alertmanager_why }}"
  when: __alertmanager_refused | length > 0
