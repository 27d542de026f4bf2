---
# LangFlow reads it again whenever it has changed. It is encrypted, so a diff would say nothing.
- name: Write LangFlow's models and shared variables to {{ __langflow_provided_file }}
  ansible.builtin.template:
    src: provided.j2
    dest: "{{ __langflow_provided_file }}"
    owner: root
    group: "{{ __langflow_user }}"
    mode: "0640"
  diff: false
  no_log: "{{ langflow_no_log }}"
