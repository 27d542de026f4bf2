---
- name: Read the shared settings of the last full deployment
  ansible.builtin.slurp:
    src: "{{ shared_settings_file }}"
  register: __shared_settings_record
  failed_when: false

- name: Check that the node has had a full deployment
  ansible.builtin.assert:
    that: "'content' in __shared_settings_record"
    fail_msg: >-
      Nothing was changed. {{ inventory_hostname }} has no record of a full deployment ({{ shared_settings_file }}):
      run site.yml once without --tags and --skip-tags.
    quiet: true

- name: Check that no shared setting has changed
  ansible.builtin.assert:
    that: not __shared_settings_changed
    fail_msg: >-
      Nothing was changed. These differ from the last full deployment and affect several components:
      {{ __shared_settings_changed | join(', ') }}. Run site.yml once without --tags and --skip-tags.
    quiet: true
  vars:
    __shared_settings_changed: >-
      {{ shared_settings_values | dict2items
         | reject('in', __shared_settings_record.content | b64decode | from_json | dict2items) | map(attribute='key') | list }}
