---
# LangFlow reads it again whenever it has changed. It is encrypted, so a diff would say nothing.
- name: Write the models and shared variables of {{ __langflow_user }}
  ansible.builtin.template:
    src: provided.j2
    dest: "{{ __langflow_provided_file }}"
    owner: root
    group: "{{ __langflow_user }}"
    mode: "0640"
  diff: false
  no_log: "{{ langflow_no_log }}"
