---
# Records a run of the order that rotation_order.yml describes. The last run deletes the records.
- name: Create or delete the directory of the rotation records
  ansible.builtin.file:
    path: "{{ __rotation_records }}"
    state: "{{ 'absent' if __rotation_ends else 'directory' }}"
    mode: "0755"

- name: Record that this site has the new secrets
  ansible.builtin.copy:
    content: ""
    dest: "{{ __rotation_records }}/{{ __site_name }}"
    mode: "0644"
  when: not __rotation_ends
