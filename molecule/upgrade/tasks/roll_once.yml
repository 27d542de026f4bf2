---
- name: Set the LangFlow version in the inventory
  ansible.builtin.copy:
    content: "---\nlangflow_version: {{ item.version }}\n"
    dest: "{{ version_file }}"
    mode: "0644"

- name: Run the rolling step under load
  ansible.builtin.include_tasks: "{{ project }}/molecule/shared/tasks/under_load.yml"
  vars:
    work: "{{ {'name': '`' ~ item.run[0] ~ '` to ' ~ item.version} | combine(item) }}"
