---
# A tenant's LangFlow, beside the one that main installs. Parameter: langflow_instance.
- name: Create the user of the tenant {{ langflow_instance }}
  ansible.builtin.user:
    name: "{{ __langflow_user }}"
    system: true
    home: "{{ __langflow_home }}"
    create_home: false
    shell: /usr/sbin/nologin
  register: __langflow_account

- name: Create the directories that hold the tenants
  ansible.builtin.file:
    path: "{{ item | dirname }}"
    state: directory
    owner: root
    group: root
    mode: "0755"
  loop: ["{{ __langflow_home }}", "{{ __langflow_env_file }}"]

- name: Create the state directories of the tenant {{ langflow_instance }}
  ansible.builtin.file:
    path: "{{ __langflow_home }}{{ item }}"
    state: directory
    follow: false
    owner: "{{ __langflow_user }}"
    group: "{{ __langflow_user }}"
    mode: "0700"
  loop: ["", /config, /cache, /outbox, /tmp]
  when: not ansible_check_mode or __langflow_account is not changed

# A run for tenants only has not installed them.
- name: Install the kit's programs
  ansible.builtin.import_role:
    name: node_code
    rolespec_validate: false

- name: Provide the tenant's models and shared variables
  ansible.builtin.import_tasks: write_provided.yml

- name: Write the environment file of the tenant {{ langflow_instance }}
  service_file:
    src: langflow.env.j2
    dest: "{{ __langflow_env_file }}"
    owner: root
    group: root
    mode: "0600"
  no_log: "{{ langflow_no_log }}"

- name: Write the unit of the tenant {{ langflow_instance }}
  service_file:
    src: langflow.service.j2
    dest: /etc/systemd/system/langflow@{{ langflow_instance }}.service
    owner: root
    group: root
    mode: "0644"

# systemd puts the tenants into this slice. Their units' weights count only among themselves.
- name: Write the CPU weight that all tenants share
  ansible.builtin.copy:
    content: |
      [Slice]
      CPUWeight={{ langflow_cpu_weight }}
    dest: /etc/systemd/system/system-langflow.slice
    owner: root
    group: root
    mode: "0644"
