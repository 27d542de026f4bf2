---
# Rolls back to a previous release and its last working settings, effective at the next start. Parameter: langflow_former_release.
- name: Activate the previous LangFlow release
  ansible.builtin.file:
    src: "{{ langflow_former_release }}"
    dest: /opt/langflow/current
    state: link
    owner: root
    group: root

- name: Check for saved settings of the previous LangFlow release
  ansible.builtin.stat:
    path: "{{ langflow_former_release }}/langflow.env"
  register: __langflow_kept

- name: Restore the settings of the previous LangFlow release
  ansible.builtin.copy:
    src: "{{ langflow_former_release }}/{{ item.dest | basename }}"
    dest: "{{ item.dest }}"
    remote_src: true
    owner: root
    group: root
    mode: "{{ item.mode }}"
  loop: "{{ __langflow_kept_files }}"
  loop_control:
    label: "{{ item.dest }}"
  diff: false
  when: __langflow_kept.stat.exists
