---
- name: Read the configuration of {{ __background_runs_name }}
  ansible.builtin.slurp:
    src: "{{ __background_runs_config }}"
  register: __background_runs_installed
  failed_when: false

# The daemons on the tenant's other nodes do not close the runs of a node that has left.
- name: Wait for the last work of {{ __background_runs_name }}
  ansible.builtin.include_tasks: await.yml
  vars:
    background_runs_http_port: "{{ (__background_runs_installed.content | b64decode | from_json).http_port }}"
  when: __background_runs_installed.content is defined

- name: Look for the unit {{ __background_runs_name }}
  ansible.builtin.stat:
    path: "{{ __background_runs_unit }}"
  register: __background_runs_unit_file

- name: Stop and disable {{ __background_runs_name }}
  systemd_unit:
    name: "{{ __background_runs_name }}.service"
    state: stopped
    enabled: false
  when: __background_runs_unit_file.stat.exists

- name: Delete the secrets and files of {{ __background_runs_name }}
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ __background_runs_secrets }}"
    - "{{ __background_runs_config }}"
    - "{{ __background_runs_home }}"
    - "{{ __background_runs_unit }}"

- name: Unload the unit {{ __background_runs_name }}
  systemd_unit:
    daemon_reload: true
  when: __background_runs_unit_file.stat.exists

# userdel also deletes the user's group.
- name: Delete the user of {{ __background_runs_name }}
  ansible.builtin.user:
    name: "{{ __background_runs_user }}"
    state: absent
