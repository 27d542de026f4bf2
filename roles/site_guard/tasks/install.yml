---
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Create the site guard's directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: "{{ ['/usr/local/lib/langflow-ha'] + __site_guard_drop_ins | map('regex_replace', '.+', '/etc/systemd/system/\\g<0>.service.d') }}"

- name: Install the site guard's commands
  ansible.builtin.template:
    src: "{{ item | basename }}.j2"
    dest: "{{ item }}"
    owner: root
    group: root
    mode: "0755"
  loop: [/usr/local/bin/langflow-ha-site, /usr/local/lib/langflow-ha/site-permit, /usr/local/lib/langflow-ha/site-rewind]
