---
- name: Write the retention units
  ansible.builtin.template:
    src: langflow-ha-retention.{{ item }}.j2
    dest: "{{ __retention_unit }}.{{ item }}"
    owner: root
    group: root
    mode: "0644"
  loop: [service, timer]
  register: __retention_units
