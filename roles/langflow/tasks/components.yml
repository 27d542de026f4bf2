---
# The directory is named after its digest, and LangFlow's environment names the directory. Changed components therefore
# change the environment and cause a rolling restart, like any other change.
- name: Validate and hash the custom components on the controller
  ansible.builtin.command:
    argv: ["{{ ansible_playbook_python }}", "{{ 'langflow/components.py' | node_file }}", "{{ langflow_components_directory }}"]
  register: __langflow_components_here
  changed_when: false
  check_mode: false
  run_once: true
  delegate_to: localhost
  become: false

- name: Create the custom component directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: ["{{ __langflow_lib }}", "{{ __langflow_components_path | dirname }}", "{{ __langflow_components_path }}"]

- name: Copy the custom components
  ansible.builtin.copy:
    src: "{{ langflow_components_directory }}/"
    dest: "{{ __langflow_components_path }}/"
    owner: root
    group: root
    mode: "0644"
    directory_mode: "0755"

- name: Hash the custom components on the node
  ansible.builtin.command:
    argv: [/usr/local/bin/langflow-ha-node, langflow-components, "{{ __langflow_components_path }}"]
  register: __langflow_components_there
  changed_when: false
  when: not ansible_check_mode

- name: Check that the custom components on the node match the controller's
  ansible.builtin.assert:
    that: ansible_check_mode or __langflow_components_there.stdout | trim == __langflow_components_here.stdout
    fail_msg: >-
      {{ __langflow_components_path }} on this node differs from langflow_components_directory ({{ langflow_components_directory }}), because it
      was changed on the node. Remove it from the node and run this playbook again.
    quiet: true
