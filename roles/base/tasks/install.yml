---
# apt takes a second even when nothing is missing. With these facts, roles call apt only for missing packages.
- name: Read which packages are installed
  ansible.builtin.package_facts:
    manager: apt

- name: Keep the node's time servers
  ansible.builtin.include_tasks: time_servers.yml
  when: base_time_sync_enabled and 'chrony' not in ansible_facts['packages']

# Preflight reads this, so that it knows the kit's daemons even after an interrupted deployment.
- name: Record which daemons the kit manages
  ansible.builtin.copy:
    content: "{{ base_claimed | join('\n') }}\n"
    dest: /etc/langflow-ha-daemons
    owner: root
    group: root
    mode: "0644"

- name: Install the common packages
  ansible.builtin.apt:
    name: "{{ __base_packages }}"
    state: present
    install_recommends: false
    lock_timeout: 600
  vars:
    __base_packages: "{{ base_packages + (['chrony'] if base_time_sync_enabled else []) }}"
  when: __base_packages is not subset(ansible_facts['packages'])
