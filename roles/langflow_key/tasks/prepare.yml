---
- name: Check that the key migration script exists on the controller
  ansible.builtin.assert:
    that: langflow_key_script is abs and langflow_key_script is file
    fail_msg: >-
      Nothing was changed. langflow_key_script is "{{ langflow_key_script }}", which is not a file. Set it to the absolute path of
      scripts/migrate_secret_key.py from LangFlow's repository, at the tag of your version.
    quiet: true

# site.yml refuses to run before the rotation has ended.
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Install the key migration script
  ansible.builtin.copy:
    src: "{{ langflow_key_script }}"
    dest: "{{ __langflow_key_lib }}/migrate_secret_key.py"
    owner: root
    group: root
    mode: "0644"
  changed_when: false
  check_mode: false
