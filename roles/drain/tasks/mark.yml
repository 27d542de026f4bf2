---
- name: Stop LangFlow from claiming queued runs
  ansible.builtin.file:
    path: "{{ __drain_marker }}"
    state: touch
    mode: "0644"
    access_time: preserve
    modification_time: preserve
  when: not ansible_check_mode
