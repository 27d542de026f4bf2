---
- name: Read the shared settings of the last full deployment
  ansible.builtin.slurp:
    src: "{{ shared_settings_file }}"
  register: __shared_settings_record
  failed_when: false

# Only a full deployment may create the record.
- name: Update one of the recorded shared settings
  ansible.builtin.copy:
    content: >
      {{ __shared_settings_record.content | b64decode | from_json
         | combine({shared_settings_deployed: shared_settings_values[shared_settings_deployed]}) | to_nice_json }}
    dest: "{{ shared_settings_file }}"
    mode: "0600"
  when: "'content' in __shared_settings_record"
