---
- name: Let LangFlow claim queued runs
  ansible.builtin.file:
    path: "{{ __drain_marker }}"
    state: absent
