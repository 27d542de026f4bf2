---
# CA certificates come first, because an internal mirror often uses one of them.
- name: Configure the extra CA certificates
  ansible.builtin.import_tasks: authorities.yml

- name: Update the trust store before the first download
  ansible.builtin.meta: flush_handlers

- name: Point apt at the mirror
  ansible.builtin.template:
    src: debian.sources.j2
    dest: /etc/apt/sources.list.d/debian.sources
    owner: root
    group: root
    mode: "0644"
  when: base_apt_mirror | length > 0

- name: Remove the package sources that the mirror replaces
  ansible.builtin.file:
    path: /etc/apt/sources.list
    state: absent
  when: base_apt_mirror | length > 0

- name: Configure apt's proxy
  ansible.builtin.import_tasks: proxy.yml

- name: Configure the offline package archive
  ansible.builtin.include_tasks: archive.yml
  when: base_package_archive | length > 0

- name: Restore the node's own apt sources if no archive is set
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop:
    - "{{ __base_archive_switch }}"
    - "{{ __base_archive_sources }}"
    - "{{ __base_archive_root }}"
  when: base_package_archive | length == 0

- name: Look for package lists
  ansible.builtin.find:
    paths: "{{ __base_apt_lists }}"
    patterns: "*_Packages*"
  register: __base_package_lists

# Comparing mtimes also detects changes made by an interrupted run.
- name: Look for package sources that apt has not read
  ansible.builtin.command:
    argv: [find, "{{ __base_apt_settings }}", -newer, "{{ __base_apt_lists }}"]
  register: __base_sources_unread
  changed_when: false
  failed_when: __base_sources_unread.rc not in [0, 1]
  check_mode: false

# Also runs in check mode: new cloud images have no package lists, and apt needs them to report what it would install.
- name: Refresh the package lists
  ansible.builtin.apt:
    update_cache: true
    cache_valid_time: "{{ 0 if __base_package_lists.matched == 0 or __base_sources_unread.stdout | length > 0 else 86400 }}"
    lock_timeout: 600
  check_mode: false
  changed_when: false
