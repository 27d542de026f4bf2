---
# A process may start at any moment, and only the new hook loads both the previous patches and the new ones. The tasks
# between the two give a process that has just read the previous hook the time to open its archive.
- name: Install LangFlow's startup hook
  service_file:
    src: "{{ 'sitecustomize.py' | runtime_file }}"
    dest: "{{ __langflow_lib }}/startup/sitecustomize.py"
    owner: root
    group: root
    mode: "0644"
  notify: Mark langflow for a restart

# Flows can write to the parent directory. If root followed a symlink there, it would change the link's target.
- name: Create the LangFlow state directories
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    follow: false
    owner: "{{ 'langflow' if not ansible_check_mode or __langflow_complete.stat.exists else omit }}"
    group: "{{ 'langflow' if not ansible_check_mode or __langflow_complete.stat.exists else omit }}"
    mode: "0700"
  loop:
    - "{{ __langflow_home }}/config"
    - "{{ __langflow_home }}/cache"
    - "{{ __langflow_home }}/outbox"
    - "{{ __langflow_home }}/tmp"

- name: Create the LangFlow configuration directory
  ansible.builtin.file:
    path: /etc/langflow
    state: directory
    owner: root
    group: root
    mode: "0755"

- name: Install the site's custom components
  ansible.builtin.include_tasks: components.yml
  when: langflow_components_directory | length > 0

- name: Install LangFlow's patches
  service_file:
    src: "{{ 'langflow_ha_runtime.zip' | runtime_file }}"
    dest: "{{ __langflow_lib }}/startup/langflow_ha_runtime.zip"
    owner: root
    group: root
    mode: "0644"
  notify: Mark langflow for a restart

# A running LangFlow imported or opened these at its start.
- name: Remove the LangFlow patches of earlier kits
  ansible.builtin.file:
    path: "{{ __langflow_lib }}/startup/{{ item }}"
    state: absent
  loop: [langflow_health_checks.py, langflow_requests.py, langflow_patches.zip]

- name: Provide the site's models and shared variables
  ansible.builtin.import_tasks: write_provided.yml

- name: Write the LangFlow environment file
  service_file:
    src: langflow.env.j2
    dest: /etc/langflow/langflow.env
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ langflow_no_log }}"
  notify: Mark langflow for a restart

- name: Activate the LangFlow release
  ansible.builtin.file:
    src: "{{ __langflow_release_dir }}"
    dest: /opt/langflow/current
    state: link
    owner: root
    group: root
  register: __langflow_activated
  when: not ansible_check_mode or __langflow_complete.stat.exists
  notify: Mark langflow for a restart

# systemd-analyze checks the ExecStart= path, so the release must be activated first.
- name: Write the LangFlow unit
  service_file:
    src: langflow.service.j2
    dest: /etc/systemd/system/langflow.service
    owner: root
    group: root
    mode: "0644"
  register: __langflow_unit
  notify: Mark langflow for a restart
