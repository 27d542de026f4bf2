---
# For a rollback to this release: a later release may run with different settings.
- name: Save the working LangFlow settings with the release
  ansible.builtin.copy:
    src: "{{ item.dest }}"
    dest: "/opt/langflow/current/{{ item.dest | basename }}"
    remote_src: true
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop: "{{ __langflow_kept_files }}"
  loop_control:
    label: "{{ item.dest }}"
  diff: false
  when: not ansible_check_mode
