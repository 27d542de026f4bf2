---
- name: Write the shared settings of this deployment
  ansible.builtin.copy:
    content: "{{ shared_settings_values | to_nice_json }}\n"
    dest: "{{ shared_settings_file }}"
    mode: "0600"
